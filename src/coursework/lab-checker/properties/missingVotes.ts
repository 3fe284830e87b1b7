import { type Ballot, compareBallots } from '#protocols/shared/ballot';
import { phrase } from '#protocols/shared/phrase';
import { usesOneBallotForAllSlots } from '../lineKinds.ts';
import { formatImportedBallot, getPeerName } from '../trace.ts';
import type { SeenVote } from './ledger.ts';
import {
  definiteFailure,
  type LineCheckContext,
  type PropertyFailure,
  type PropertyNote,
} from './property.ts';
import { findFirstVote, isSettled, listLowerBallots } from './proposals.ts';
import {
  citeLines,
  formatSlotSuffix,
  mentionBallot,
  mentionSlot,
  mentionValue,
  mentionVote,
} from './sentenceParts.ts';

// A promise for all slots may leave out a vote that was garbage-collected. Only decided slots can
// be garbage-collected.

/** Checks that the promise on this line leaves out none of its acceptor's votes. */
export function checkMissingVotes(
  context: LineCheckContext,
): PropertyFailure | PropertyNote | null {
  const { step, ledger, fullLedger, coverage } = context;
  const { peer, position, ballot, cleared, votes } = step;
  const reported = new Set(votes?.map((vote) => vote.position));
  const required =
    position !== null ? [position] : cleared === null ? [] : ledger.votesAbove(peer, cleared);
  for (const slot of required) {
    const given = ledger.ownVotes(peer).get(slot);
    if (given && !reported.has(slot)) return describeMissingVote(context, slot, given);
  }
  if (position !== null || (cleared !== null && !coverage.hasAllDecisions)) return null;
  let note: PropertyNote | null = null;
  for (const [slot, given] of ledger.undecidedVotes(peer, fullLedger ?? ledger)) {
    if (reported.has(slot)) continue;
    // A proposer already knows what it proposed in its own ballot.
    if (compareBallots(given.ballot, ballot) === 0) continue;
    const line = findReportElsewhere(context, slot, given);
    if (line !== undefined) {
      note ??= noteMissingVote(
        context,
        slot,
        'split-promise',
        `Another promise of that ballot reports it ${citeLines(context.trace, line)}. This is safe only if the leader waits for that one.`,
      );
    } else if (coverage.hasAllDecisions) {
      const { sentence, because } = describeMissingVote(context, slot, given);
      return definiteFailure(
        phrase`${sentence} No server has decided that slot, so the vote cannot have been garbage-collected.`,
        ...because,
      );
    } else return noteMissingVote(context, slot, 'missing-vote', COLLECTED_VOTE);
  }
  return note;
}

const COLLECTED_VOTE =
  'This is safe only if the slot was decided and garbage-collected. If so, log "cleared" in the p1b.';

/**
 * For a promise that omits the vote `given`, returns the line of another promise that does report
 * it, by the same acceptor for the same ballot. Returns undefined if there is none, or if the
 * ballot proposes in that slot between the two promises.
 */
function findReportElsewhere(
  { trace, step, getFullLedger }: LineCheckContext,
  slot: number,
  given: SeenVote,
): number | undefined {
  const ballot = step.ballot as Ballot;
  const known = getFullLedger();
  const promise = known.promises(ballot, slot).find(({ acceptor }) => acceptor === step.peer);
  const report = promise?.votes?.get(slot);
  if (!report || compareBallots(report.ballot, given.ballot) < 0) return undefined;
  const [proposed = Infinity] =
    known.at(slot).ballots.get(formatImportedBallot(ballot))?.values.values() ?? [];
  const isTooLate = !trace.isMerged && step.line < proposed && proposed < report.line;
  return isTooLate ? undefined : report.line;
}

function noteMissingVote(
  { trace, step }: LineCheckContext,
  slot: number,
  topic: string,
  advice: string,
): PropertyNote {
  return {
    topic,
    note: `${getPeerName(trace, step.peer)} leaves its vote${formatSlotSuffix(trace, slot)} out of a promise ${citeLines(trace, step.line)}. ${advice}`,
  };
}

function describeMissingVote(
  { trace, step }: LineCheckContext,
  slot: number,
  given: SeenVote,
): PropertyFailure {
  const value = step.valueWithoutBallot;
  const report = value ? phrase`${mentionValue(value)} without a ballot` : 'no vote';
  return definiteFailure(
    phrase`${getPeerName(trace, step.peer)} promises ${mentionBallot(step.ballot as Ballot)}${mentionSlot(trace, slot)} and reports ${report}, although it accepted ${mentionVote(given)} ${citeLines(trace, given.line)}.`,
    given.line,
  );
}

/**
 * Returns a warning if a leader proposes in a decided slot, and one of its promises omitted a vote
 * in that slot. A promise that declares the slot garbage-collected may omit the vote.
 */
export function noteProposalOverMissingVote(context: LineCheckContext): PropertyNote | null {
  const { trace, step, ledger, fullLedger } = context;
  const { position, ballot } = step;
  if (position === null || ballot === null || !usesOneBallotForAllSlots(trace.protocol))
    return null;
  const known = fullLedger ?? ledger;
  // In an undecided slot, the check of the promise has already dealt with the missing vote.
  if (!known.at(position).isDecided) return null;
  if (ledger.at(position).ballots.has(formatImportedBallot(ballot))) return null;
  const lower = listLowerBallots(known, ballot, position);
  const silent = known
    .promises(ballot, position)
    .find(
      ({ acceptor, votes, cleared }) =>
        votes && !votes.has(position) && cleared < position && findFirstVote(lower, acceptor),
    );
  if (!silent || isSettled(context, ballot, position)) return null;
  return {
    topic: 'proposal-over-missing-vote',
    note: `${getPeerName(trace, silent.acceptor)} leaves its vote${formatSlotSuffix(trace, position)} out of a promise ${citeLines(trace, silent.line)}, and that ballot proposes there ${citeLines(trace, step.line)}. A promise must report every vote that the leader needs.`,
  };
}
