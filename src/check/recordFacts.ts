import { getQuorumSizeAt } from '../cluster/members';
import {
  getChangedProposalSlots,
  getLastExecutedSlot,
  getSlotState,
  getTouchedSlots,
} from '../cluster/serverQueries';
import { getServerState, type ObservedStep, type ServerState } from '../cluster/world';
import { setAt } from '../lib/intMap';
import { type Ballot, compareBallots, isSameBallot, maxBallot } from '../paxos/ballot';
import { decodeOperation } from '../paxos/kv';
import type { Value } from '../paxos/value';
import type { Vote } from '../paxos/vote';
import type { PaxosInstance } from '../protocols/basic';
import { getInstance } from '../protocols/basic/adapter/getInstance';
import { getProtocolOf } from '../protocols/registry';
import { type Address, CLERK_ADDRESS_BASE } from '../sim/address';
import { isClerk, recordClerkStep } from './clerkCalls';
import {
  type BallotVotes,
  type GhostFacts,
  getFirstChosenSlot,
  getSlotFacts,
  type PromiseFact,
  type SlotFacts,
  type StartedBallot,
} from './ghostFacts';

export type {
  BallotVotes,
  CampaignFacts,
  ChosenValue,
  GhostFacts,
  PromiseFact,
  SlotFacts,
} from './ghostFacts';
export {
  createInitialFacts,
  EMPTY_SLOT_FACTS,
  getFirstChosenSlot,
  getSlotFacts,
  wasIssued,
} from './ghostFacts';

/** Updates the facts after a step: proposals, votes, chosen and decided values, and Done. */
export function recordFacts(facts: GhostFacts, step: ObservedStep): GhostFacts {
  const node = step.outcome.node;
  if (node === null) return facts;
  if (isClerk(node)) return recordClerk(facts, step, node);
  let updated = recordServer(recordDone(recordCommand(facts, step), step, node), step, node);
  const touched = getTouchedSlots(step, node);
  const asked = getChangedProposalSlots(step, node);
  const all = asked.length === 0 ? touched : new Set([...touched, ...asked]);
  for (const at of all) updated = recordInstance(updated, step, node, at);
  return updated;
}

/**
 * Records state shared by all slots: the last executed slot, the campaign ballot and the followed
 * ballot.
 */
function recordServer(
  facts: GhostFacts,
  { before, after }: ObservedStep,
  node: Address,
): GhostFacts {
  const [was, is] = [getServerState(before, node), getServerState(after, node)];
  if (!is || getProtocolOf(is).isPerInstance) return facts;
  const ran = recordCampaign(recordExecuted(facts, is, node), was, is, node);
  const ballot = getFollowedBallot(is);
  return was && ballot === getFollowedBallot(was)
    ? ran
    : recordPromise(recordFollowed(ran, ballot, node), ballot, node);
}

/** The acceptor's single promised ballot, which covers the whole log. */
function getFollowedBallot(state: ServerState): Ballot | null {
  return getProtocolOf(state).getPromises(state)[0]?.[1] ?? null;
}

function recordFollowed(facts: GhostFacts, ballot: Ballot | null, node: Address): GhostFacts {
  const before = facts.followed[node - 1] ?? null;
  return compareBallots(ballot, before) <= 0
    ? facts
    : { ...facts, followed: facts.followed.with(node - 1, ballot) };
}

function recordExecuted(facts: GhostFacts, state: ServerState, node: Address): GhostFacts {
  const executed = getLastExecutedSlot(state) ?? 0;
  if (executed <= (facts.executed[node - 1] ?? 0)) return facts;
  return { ...facts, executed: facts.executed.with(node - 1, executed) };
}

function recordCampaign(
  facts: GhostFacts,
  was: ServerState | null,
  is: ServerState,
  node: Address,
): GhostFacts {
  const ballot = getCampaignBallot(is);
  const before = facts.campaigns[node - 1]?.ballot ?? null;
  // In a one-server cluster the campaign begins at startup, which is not an observed step.
  const known = before === null ? null : was && getCampaignBallot(was);
  if (isSameBallot(ballot, known)) return facts;
  const campaign = { ballot, before, promisers: [] };
  return { ...facts, campaigns: facts.campaigns.with(node - 1, campaign) };
}

const getCampaignBallot = (state: ServerState): Ballot | null =>
  getProtocolOf(state).getCampaign(state)?.ballot ?? null;

/** Ignores late promises for a ballot older than its owner's latest, since they have no effect. */
function recordPromise(facts: GhostFacts, ballot: Ballot | null, node: Address): GhostFacts {
  const owner = ballot?.server ?? 0;
  const campaign = facts.campaigns[owner - 1];
  if (!campaign || !isSameBallot(campaign.ballot, ballot) || campaign.promisers.includes(node))
    return facts;
  const promisers = [...campaign.promisers, node];
  return { ...facts, campaigns: facts.campaigns.with(owner - 1, { ...campaign, promisers }) };
}

function recordCommand(facts: GhostFacts, { event }: ObservedStep): GhostFacts {
  if (event.type !== 'call' || event.request.type !== 'propose') return facts;
  const { value } = event.request;
  return facts.commands.includes(value)
    ? facts
    : { ...facts, commands: [...facts.commands, value] };
}

function recordInstance(
  facts: GhostFacts,
  step: ObservedStep,
  node: Address,
  seq: number,
): GhostFacts {
  const known = getSlotFacts(facts, seq);
  const changed = recordVoteAndDecision(recordProposal(known, step, node, seq), step, node, seq);
  if (changed === known) return facts;
  const updated = { ...facts, instances: setAt(facts.instances, seq, changed) };
  return changed.chosen.length > known.chosen.length
    ? recordFirstInstance(updated, changed, seq)
    : updated;
}

function recordFirstInstance(facts: GhostFacts, { chosen }: SlotFacts, seq: number): GhostFacts {
  const operation = decodeOperation(chosen[chosen.length - 1]?.value ?? '');
  if (!operation) return facts;
  const before = getFirstChosenSlot(facts, operation);
  if (before >= 0 && before <= seq) return facts;
  const firstInstances = facts.firstInstances.map((instances, i) => {
    if (i !== operation.clerk - CLERK_ADDRESS_BASE - 1) return instances;
    const known = instances.slice();
    while (known.length < operation.id) known.push(-1);
    known[operation.id - 1] = seq;
    return known;
  });
  return { ...facts, firstInstances };
}

function recordClerk(
  facts: GhostFacts,
  { before, after, outcome }: ObservedStep,
  node: Address,
): GhostFacts {
  const index = node - CLERK_ADDRESS_BASE - 1;
  const [was, is] = [before.clerks[index]?.state, after.clerks[index]?.state];
  if (!was || !is || was === is) return facts;
  const received = outcome.ended?.how === 'received' ? outcome.ended.wire : null;
  const reply =
    received?.message.kind === 'reply'
      ? { from: received.from, result: received.message.result }
      : null;
  const calls = recordClerkStep(facts.calls, { before: was, after: is, at: after.now, reply });
  return calls === facts.calls ? facts : { ...facts, calls };
}

function recordDone(facts: GhostFacts, { outcome }: ObservedStep, node: Address): GhostFacts {
  let done = facts.done[node - 1] ?? -1;
  for (const { rule, because } of outcome.explanations)
    if (rule === 'library.done' && typeof because.seq === 'number')
      done = Math.max(done, because.seq);
  return done === facts.done[node - 1]
    ? facts
    : { ...facts, done: facts.done.with(node - 1, done) };
}

/** Records values that the server newly proposed for this slot. */
function recordProposal(
  facts: SlotFacts,
  step: ObservedStep,
  node: Address,
  at: number,
): SlotFacts {
  const known = recordAcceptRequest(facts, step, node, at);
  const proposals = proposalsOf(step, node, at);
  if (proposals.length === 0) return known;
  const fresh = proposals.filter((value) => !known.proposed.includes(value));
  if (fresh.length === 0) return known;
  return { ...known, proposed: [...known.proposed, ...new Set(fresh)] };
}

/** Records the value that a proposer or leader issued for this slot, with its ballot. */
function recordAcceptRequest(known: SlotFacts, step: ObservedStep, node: Address, at: number) {
  const is = getServerState(step.after, node);
  if (!is) return known;
  if (getProtocolOf(is).isPerInstance) return recordProposer(known, step, node, at);
  const asked = getProtocolOf(is).getProposal(is, at);
  return withAcceptRequest(known, asked?.ballot ?? null, asked?.value ?? null);
}

function withAcceptRequest(known: SlotFacts, ballot: Ballot | null, value: Value | null) {
  if (ballot === null || value === null) return known;
  for (const vote of known.asked)
    if (vote.value === value && isSameBallot(vote.ballot, ballot)) return known;
  return { ...known, asked: [...known.asked, { ballot, value }] };
}

const NONE: readonly Value[] = [];

/** The value passed to Start by the application or replica, or the value a leader proposes. */
function proposalsOf(
  { before, after, event }: ObservedStep,
  node: Address,
  at: number,
): readonly Value[] {
  const is = getServerState(after, node);
  if (is && !getProtocolOf(is).isPerInstance) {
    const asked = getProtocolOf(is).getProposal(is, at);
    return asked ? [asked.value] : NONE;
  }
  const called =
    event.type === 'call' && event.request.type === 'start' ? [event.request.value] : NONE;
  const own = getInstance(is, at)?.proposer.context.own ?? null;
  if (own === null) return called;
  const earlier = getInstance(getServerState(before, node), at)?.proposer.context.own ?? null;
  return own === earlier ? called : [...called, own];
}

// ---- phase 1 of basic Paxos ----

/**
 * Records a proposer's ballots, the promises made in this step, and the values issued, from both
 * state and sent messages.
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

/** A server's promise to itself is not sent as a message. */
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
  const kept = known.promises.filter((given) => !isSuperseded(given, known, acceptor, ballot));
  return { ...known, promises: [...kept, { ballot, acceptor, vote }] };
}

/**
 * Whether this is a promise to the same proposer for a lower ballot in which no value was issued.
 * It can no longer matter, and dropping it stops an endlessly retrying proposer from adding one
 * record per round.
 */
function isSuperseded(
  given: PromiseFact,
  { asked }: SlotFacts,
  acceptor: Address,
  ballot: Ballot,
): boolean {
  return (
    given.acceptor === acceptor &&
    given.ballot.server === ballot.server &&
    compareBallots(given.ballot, ballot) < 0 &&
    !asked.some((vote) => isSameBallot(vote.ballot, given.ballot))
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

// ---- votes and decisions ------------------------------------------------------------------------------------------

function recordVoteAndDecision(
  known: SlotFacts,
  { before, after }: ObservedStep,
  node: Address,
  at: number,
): SlotFacts {
  const was = getSlotState(getServerState(before, node), at);
  const is = getSlotState(getServerState(after, node), at);
  if (!is) return known;
  const voted =
    is.vote && is.vote !== was?.vote ? recordVote(known, is.vote, node, after, at) : known;
  if (is.decided === null || is.decided === was?.decided) return voted;
  return { ...voted, learned: [...voted.learned, { server: node, value: is.decided }] };
}

function recordVote(
  known: SlotFacts,
  vote: Vote,
  acceptor: Address,
  after: ObservedStep['after'],
  at: number,
): SlotFacts {
  const index = known.ballots.findIndex(
    (b) => isSameBallot(b.ballot, vote.ballot) && b.value === vote.value,
  );
  const earlier = known.ballots[index];
  if (earlier?.acceptors.includes(acceptor)) return known;
  const acceptors = [...(earlier?.acceptors ?? []), acceptor];
  const votes: BallotVotes = { ballot: vote.ballot, value: vote.value, acceptors };
  const ballots = earlier ? known.ballots.with(index, votes) : [...known.ballots, votes];
  // The value is chosen by the vote that completes the quorum; later votes add nothing.
  if (acceptors.length !== getQuorumSizeAt(after, at)) return { ...known, ballots };
  return { ...known, ballots, chosen: [...known.chosen, { ...votes, at: after.now }] };
}
