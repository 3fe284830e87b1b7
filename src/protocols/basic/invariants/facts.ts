import type { Address } from '#simulator/address';
import { type FactRecorder, withAcceptRequest, withProposedValue } from '../../api/factRecorder.ts';
import type {
  BallotVotes,
  HistoryVariables,
  PromiseFact,
  SlotFacts,
  StartedBallot,
} from '../../api/historyVariables.ts';
import { getServerState, type ObservedStep } from '../../api/world.ts';
import { type Ballot, compareBallots, isSameBallot, maxBallot } from '../../shared/ballot.ts';
import type { Value } from '../../shared/value.ts';
import type { Vote } from '../../shared/vote.ts';
import { getInstance } from '../adapter/getInstance.ts';
import type { PaxosInstance } from '../index.ts';

export const BASIC_FACT_RECORDER: FactRecorder = {
  recordServer: recordDone,
  recordSlot: (known, step, node, seq) =>
    getStartValues(step, node, seq).reduce(
      withProposedValue,
      recordProposer(known, step, node, seq),
    ),
};

function recordDone(
  facts: HistoryVariables,
  { outcome }: ObservedStep,
  node: Address,
): HistoryVariables {
  let done = facts.done[node - 1] ?? -1;
  for (const { rule, because } of outcome.explanations)
    if (rule === 'library.done' && typeof because.seq === 'number')
      done = Math.max(done, because.seq);
  return done === facts.done[node - 1]
    ? facts
    : { ...facts, done: facts.done.with(node - 1, done) };
}

/** The values that the application or the replica passed to Start in this step. */
function getStartValues(
  { before, after, event }: ObservedStep,
  node: Address,
  seq: number,
): readonly Value[] {
  const called =
    event.type === 'call' && event.request.type === 'start' ? [event.request.value] : [];
  const own = getInstance(getServerState(after, node), seq)?.proposer.context.own ?? null;
  if (own === null) return called;
  const earlier = getInstance(getServerState(before, node), seq)?.proposer.context.own ?? null;
  return own === earlier ? called : [...called, own];
}

/**
 * Records what a server did in one instance in this step: the ballot that it started, the promises
 * that it made and the values that it issued in phase 2. They are read from both its state and the
 * messages that it sent.
 */
function recordProposer(before: SlotFacts, step: ObservedStep, node: Address, at: number) {
  const was = getInstance(getServerState(step.before, node), at);
  const is = getInstance(getServerState(step.after, node), at);
  if (!is) return before;
  let known = before;
  if (is.proposer !== was?.proposer) {
    const { ballot, value } = is.proposer.context;
    if (ballot && !isSameBallot(ballot, was?.proposer.context.ballot ?? null))
      known = recordStartedBallot(known, ballot, node);
    known = withAcceptRequest(known, ballot, value);
  }
  if (isOwnPromise(is, was)) known = withPromise(known, is.acceptor.context.promised, node);
  for (const { wire: envelope } of step.outcome.posted) {
    const { message } = envelope;
    if (!('seq' in message) || message.seq !== at) continue;
    if (message.kind === 'promise') known = withPromise(known, message.ballot, node);
    else if (message.kind === 'accept')
      known = withAcceptRequest(known, message.ballot, message.value);
  }
  return known;
}

/**
 * Whether the server promised its own proposer's ballot in this step. Such a promise is not sent as
 * a message, so it has to be read from the state.
 */
function isOwnPromise(
  { acceptor, proposer }: PaxosInstance,
  was: PaxosInstance | undefined,
): boolean {
  const { promised } = acceptor.context;
  return (
    promised !== null &&
    promised !== was?.acceptor.context.promised &&
    isSameBallot(promised, proposer.context.ballot)
  );
}

function recordStartedBallot(known: SlotFacts, ballot: Ballot, proposer: Address): SlotFacts {
  const index = known.begun.findIndex((begun) => begun.proposer === proposer);
  const before = known.begun[index];
  if (!before) return { ...known, begun: [...known.begun, { proposer, ballot, again: false }] };
  const begun: StartedBallot = {
    proposer,
    ballot: maxBallot(ballot, before.ballot),
    again: before.again || compareBallots(ballot, before.ballot) <= 0,
  };
  return { ...known, begun: known.begun.with(index, begun) };
}

function withPromise(known: SlotFacts, ballot: Ballot | null, acceptor: Address): SlotFacts {
  if (ballot === null) return known;
  for (const given of known.promises)
    if (given.acceptor === acceptor && isSameBallot(given.ballot, ballot)) return known;
  const vote = highestVoteBelow(known, acceptor, ballot);
  const ownVotes = known.asked.filter((one) => one.ballot.server === ballot.server);
  const usedRounds = new Set(ownVotes.map((one) => one.ballot.round));
  const kept = known.promises.filter((given) => !isSuperseded(given, usedRounds, acceptor, ballot));
  return { ...known, promises: [...kept, { ballot, acceptor, vote }] };
}

/**
 * Whether the acceptor's new promise of `ballot` makes the record `given` unnecessary. That is so
 * if `given` is its promise to the same proposer for a lower ballot in which no value was issued.
 * Dropping such records stops an endlessly retrying proposer from adding one per ballot.
 * @param usedRounds the round numbers of the ballots in which that proposer has issued a value
 */
function isSuperseded(
  given: PromiseFact,
  usedRounds: ReadonlySet<number>,
  acceptor: Address,
  ballot: Ballot,
): boolean {
  return (
    given.acceptor === acceptor &&
    given.ballot.server === ballot.server &&
    compareBallots(given.ballot, ballot) < 0 &&
    !usedRounds.has(given.ballot.round)
  );
}

/** The highest vote the acceptor ever cast below this ballot. */
function highestVoteBelow(known: SlotFacts, acceptor: Address, ballot: Ballot): Vote | null {
  let highest: BallotVotes | null = null;
  for (const votes of known.ballots) {
    if (compareBallots(votes.ballot, ballot) >= 0 || !votes.acceptors.includes(acceptor)) continue;
    if (compareBallots(votes.ballot, highest?.ballot ?? null) > 0) highest = votes;
  }
  return highest && { ballot: highest.ballot, value: highest.value };
}
