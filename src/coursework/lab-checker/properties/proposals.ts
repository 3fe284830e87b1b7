import { type Ballot, compareBallots, isSameBallot, maxBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import {
  formatImportedBallot,
  type ImportedTrace,
  isPhase2Step,
  isRoundZeroBallot,
} from '../trace.ts';
import type { BallotRecord, SeenPromise, SeenVote, TraceLedger } from './ledger.ts';
import { assumeOwnPromise } from './ownPromise.ts';
import type { LineCheckContext } from './property.ts';

// Lamport's condition for proposing v at ballot b (ShowsSafeAt): a majority has reached b, and none
// of them has voted between b and the highest lower ballot that proposed v.

/**
 * A value proposed in a ballot, as seen on the first line that shows it, with the promises for that
 * ballot.
 */
export interface Proposal {
  readonly ballot: Ballot;
  readonly position: number;
  /**
   * The proposed value. It is null if the proposal is known only from a vote that was logged
   * without its value.
   */
  readonly value: string | null;
  readonly promises: readonly SeenPromise[];
  /** Number of further acceptors that may have promised without it being logged. */
  readonly unseen: number;
  /** Whether the line is a vote for the proposal, rather than its accept request. */
  readonly isFromVote: boolean;
}

/** Returns the proposal on the current line, or null if the line does not show a new proposal. */
export function findProposal(context: LineCheckContext): Proposal | null {
  const { step } = context;
  const { act, position, ballot } = step;
  if (!isPhase2Step(step) || position === null || ballot === null) return null;
  return (act === 'accept' ? fromRequest : fromVote)(context, ballot, position);
}

function fromRequest(context: LineCheckContext, ballot: Ballot, position: number): Proposal | null {
  const { trace, step, ledger, coverage, fullLedger } = context;
  const { from, value } = step;
  const record = ledger.at(position).ballots.get(formatImportedBallot(ballot));
  if (value === null || record?.asked.has(value)) return null;
  const promises = (fullLedger ?? ledger).promises(ballot, position);
  const known = new Set(promises.map(({ acceptor }) => acceptor));
  const { acceptors, isDeclared } = trace.voters;
  // The proposer may also be an acceptor and promise to itself without a message.
  const mayVote = new Set([...acceptors, ...(isDeclared || from === null ? [] : [from])]);
  if (assumesOwnPromise(trace) && from !== null) {
    const proposal = { ballot, position, value, isFromVote: false };
    const own =
      mayVote.has(from) && !known.has(from) ? [assumeOwnPromise(context, from, proposal)] : [];
    // The number in a promise may not be the only slot that it covers.
    const elsewhere = [...(fullLedger ?? ledger).lowestPromisedSlots(ballot).keys()];
    const unseen = elsewhere.filter((it) => it !== from && !known.has(it)).length;
    return { ...proposal, promises: [...promises, ...own], unseen };
  }
  const unseen = [...mayVote].filter(
    (it) => !known.has(it) && coverage.mayBeUnlogged('promise', it, from),
  );
  return { ballot, position, value, promises, unseen: unseen.length, isFromVote: false };
}

/** Whether a proposer's promise to itself is the only one that can be missing from the log. */
export const assumesOwnPromise = ({ hasAllMessages = false, shows }: ImportedTrace): boolean =>
  hasAllMessages && shows !== 'all';

/**
 * Infers a proposal from the first vote for it, in a trace that is declared complete. A vote does
 * not show when its proposal was made, so promises count wherever they are logged.
 */
function fromVote(context: LineCheckContext, ballot: Ballot, position: number): Proposal | null {
  const { trace, step, ledger, coverage, getFullLedger } = context;
  if (trace.shows !== 'all') return null;
  const { value } = step;
  const record = ledger.at(position).ballots.get(formatImportedBallot(ballot));
  const isRepeat =
    value === null
      ? record && record.values.size + record.votesWithoutValue.size > 0
      : record?.values.has(value);
  if (isRepeat) return null;
  if (isSettled(context, ballot, position)) {
    const mayMiscount = coverage.hasAllPromises && awaitsPromises(context, ballot, position);
    if (!mayMiscount) return null;
  }
  const promises = coverage.hasAllPromises ? getFullLedger().promises(ballot, position) : [];
  const proposal = { ballot, position, value, promises, unseen: 0, isFromVote: true };
  // In a log without any promise, a missing phase 1 is reported only where it could have changed
  // the value.
  const isJudged =
    coverage.hasAllPromises ||
    isUnprepared(context, proposal) ||
    findOverriddenVote(context, proposal);
  return isJudged ? proposal : null;
}

/**
 * Whether the proposal is the first leader's and skips phase 1. No lower ballot can have a vote
 * then.
 */
export const isUnprepared = (
  { unpreparedBallot }: LineCheckContext,
  { ballot }: Proposal,
): boolean => isSameBallot(unpreparedBallot, ballot);

/**
 * Returns the highest vote below the proposal's ballot, if that vote is for another value.
 * Otherwise returns null.
 */
export function findOverriddenVote(
  { trace, ledger, fullLedger }: LineCheckContext,
  { ballot, position, value }: Proposal,
): ConflictingVote | null {
  const latest = listLowerBallots(fullLedger ?? ledger, ballot, position)
    .filter(({ votes }) => votes.size > 0)
    .slice(0, 1);
  const [vote] = trace.voters.acceptors.flatMap(
    (acceptor) => findFirstVote(latest, acceptor) ?? [],
  );
  return vote && value !== null && vote.value !== value ? vote : null;
}

/** The slot's ballots below this one, highest first. */
export const listLowerBallots = (
  ledger: TraceLedger,
  ballot: Ballot,
  position: number,
): BallotRecord[] =>
  [...ledger.at(position).ballots.values()]
    .filter((other) => compareBallots(other.ballot, ballot) < 0)
    .sort((a, b) => compareBallots(b.ballot, a.ballot));

/**
 * Returns the proposal with only those promises that can have reached the proposer before the
 * current line.
 */
export function withEarlierPromises(
  { trace, step }: LineCheckContext,
  proposal: Proposal,
): Proposal {
  if (trace.isMerged) return proposal;
  return { ...proposal, promises: proposal.promises.filter(({ line }) => line <= step.line) };
}

/**
 * Whether the slot is already decided, so that this proposal needs no phase 1. That holds for a
 * proposal of the decided value, because more votes for it cannot choose another. It holds for any
 * value once every peer has decided the slot and one has garbage-collected it, because peers then
 * answer in ways that logged promises do not show. Such a proposal is left to the properties about
 * chosen values.
 */
export function isSettled(
  { trace, step: { peer, value }, ledger, fullLedger }: LineCheckContext,
  ballot: Ballot,
  position: number,
): boolean {
  // In a merged trace, another peer's decision may have come first if another ballot led to it.
  const mayBeEarlier = [...(fullLedger?.at(position).ballots.values() ?? [])].some(
    (other) => other.chosen.size > 0 && !isSameBallot(other.ballot, ballot),
  );
  const known = fullLedger && mayBeEarlier ? fullLedger : ledger;
  const { learned, deciders, isForgotten } = known.at(position);
  if (learned === null || (fullLedger && !mayBeEarlier && !deciders.includes(peer))) return false;
  const isDecidedValue = value === null || value === learned.value;
  return isDecidedValue || (isForgotten && deciders.length >= trace.peers);
}

/**
 * Whether the proposal is safe without phase 1. That holds if the slot is already decided (see
 * `isSettled`), if the first leader makes the proposal, or if its ballot is the slot's lowest and
 * in round 0. Phase 1 only guards against lower ballots, and in the last two cases the run has
 * none.
 */
export function needsNoPromises(context: LineCheckContext, proposal: Proposal): boolean {
  const { ballot, position } = proposal;
  if (isSettled(context, ballot, position) || isUnprepared(context, proposal)) return true;
  if (!isRoundZeroBallot(ballot)) return false;
  const { ballots } = context.getFullLedger().at(position);
  return [...ballots.values()].every((other) => compareBallots(other.ballot, ballot) >= 0);
}

/**
 * Whether the proposer is expected to wait for a majority of promises. It is if it has started
 * phase 1 for this ballot, unless the slot has been garbage-collected.
 */
function awaitsPromises(
  { trace, ledger, fullLedger }: LineCheckContext,
  ballot: Ballot,
  position: number,
): boolean {
  const known = fullLedger ?? ledger;
  const { isForgotten, deciders } = known.at(position);
  const isCollected = isForgotten && deciders.length >= trace.peers;
  return known.isPrepared(ballot, position) && !isCollected;
}

/**
 * Whether the proposer deliberately and safely skipped phase 1, so that having too few promises is
 * no sign of miscounting.
 */
export const skipsPhase1OnPurpose = (context: LineCheckContext, proposal: Proposal): boolean =>
  !awaitsPromises(context, proposal.ballot, proposal.position) &&
  needsNoPromises(context, proposal);

/**
 * A vote that makes a proposal unsafe. Its ballot is below the proposal's, and above the latest
 * earlier ballot that proposed the same value.
 */
export interface ConflictingVote extends SeenVote {
  readonly acceptor: Address;
  /** Whether the vote's `line` is a promise for the proposal's ballot that reports the vote. */
  readonly isReported: boolean;
}

export interface Support {
  readonly isSafe: boolean;
  /** The number of acceptors that can no longer vote below the ballot. */
  readonly reached: number;
  /**
   * The votes that conflict with the proposal, at most one for each acceptor counted in `reached`.
   */
  readonly conflicts: readonly ConflictingVote[];
}

function weigh(
  { ledger }: LineCheckContext,
  reached: number,
  votes: readonly ConflictingVote[],
  sameValue: readonly Pick<SeenVote, 'ballot' | 'isDecided'>[],
): Support {
  const latest = sameValue.reduce<Ballot | null>((max, it) => maxBallot(max, it.ballot), null);
  const conflicts = votes.filter((vote) => compareBallots(vote.ballot, latest) > 0);
  const isSafe =
    reached - conflicts.length >= ledger.majority || sameValue.some((it) => it.isDecided);
  return { isSafe, reached, conflicts };
}

function listReports({ trace, step }: LineCheckContext, { position, value, promises }: Proposal) {
  const reporters = promises.filter(({ votes }) => votes !== null);
  const reports = reporters.flatMap(({ acceptor, votes, line, isAssumed }): ConflictingVote[] => {
    const vote = votes?.get(position);
    // The proposer may have acted on the acceptor's first promise, before another added this vote.
    const isAddedLater = vote && !trace.isMerged && line <= step.line && vote.line > step.line;
    return vote && !isAddedLater ? [{ ...vote, acceptor, isReported: !isAssumed }] : [];
  });
  const agreeing = reports.filter((it) => value === null || (it.value ?? value) === value);
  return { reporters, reports, agreeing };
}

/**
 * Checks whether a proposal's value is safe (Lamport's ShowsSafeAt), using only the promises for
 * its ballot, as textbook Paxos does.
 */
export function findReportedSupport(context: LineCheckContext, proposal: Proposal): Support {
  const { reporters, reports, agreeing } = listReports(context, proposal);
  return weigh(context, reporters.length, reports, agreeing);
}

/**
 * Checks whether a proposal's value is safe (Lamport's ShowsSafeAt), using everything that the
 * trace shows. The votes that a promise reports are believed, because a false report is the
 * acceptor's fault.
 */
export function findSupport(context: LineCheckContext, proposal: Proposal): Support {
  const { trace, ledger, fullLedger, coverage } = context;
  const { ballot, position, value, promises } = proposal;
  // The reports usually suffice, which saves reading the slot's whole history.
  const reported = findReportedSupport(context, proposal);
  if (reported.isSafe) return reported;

  const { reporters, reports, agreeing } = listReports(context, proposal);
  const known = fullLedger ?? ledger;
  const records = [...known.at(position).ballots.values()];
  const lower = listLowerBallots(known, ballot, position);
  const others = trace.voters.acceptors.filter((acceptor) => {
    const promise = promises.find((it) => it.acceptor === acceptor);
    if (promise) return promise.votes === null;
    const hasMovedOn = compareBallots(known.reached(acceptor, position), ballot) > 0;
    return (
      hasMovedOn && (trace.hasAllMessages || !coverage.mayBeUnlogged('accepted', acceptor, null))
    );
  });
  const support = weigh(
    context,
    reporters.length + others.length,
    [...reports, ...others.flatMap((acceptor) => findFirstVote(lower, acceptor) ?? [])],
    [
      ...agreeing,
      ...lower.filter(({ values }) => value === null || !values.size || values.has(value)),
    ],
  );
  // A value that was safe at a higher ballot is safe here. But in a merged trace, that ballot may
  // have come later and adopted the value from this one.
  const isProposedAbove =
    !fullLedger &&
    value !== null &&
    records.some((it) => compareBallots(it.ballot, ballot) > 0 && it.values.has(value));
  return { ...support, isSafe: support.isSafe || isProposedAbove };
}

export function findFirstVote(
  records: readonly BallotRecord[],
  acceptor: Address,
): ConflictingVote | null {
  for (const { ballot, votes } of records)
    for (const [value, lines] of votes) {
      const line = lines.get(acceptor);
      if (line !== undefined) return { ballot, value, line, acceptor, isReported: false };
    }
  return null;
}
