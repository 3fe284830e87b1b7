import { getQuorumSizeAt } from '../../cluster/members';
import { isRejection } from '../../cluster/messages';
import type { ClusterMessage } from '../../cluster/world';
import { type Ballot, isSameBallot } from '../../paxos/ballot';
import { getKnownExecutedSlots } from '../../paxos/leaderPresenter';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { BasicMessage as LibraryMessage } from '../../protocols/basic';
import type { MultiMessageOfKind } from '../../protocols/multi/messages';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import type { BranchRecords } from './branchRecords';
import { getLeaderView, getMultiServer, getSlotReports, getSlotView } from './leaderView';
import type { RunTrace, TracedMessage } from './runTrace';

/** The replies that a sender counted before sending a message, whether or not it was right to. */
export interface QuorumReport {
  readonly kind: 'promise' | 'accepted';
  readonly ballot: Ballot;
  /** The Multi-Paxos slot; null in basic Paxos and for a quorum that covers all slots. */
  readonly slot: number | null;
  readonly majority: number;
  readonly members: readonly QuorumMember[];
}

export interface QuorumMember {
  readonly server: Address;
  /** The reply; null if the sender replied to itself. */
  readonly message: TracedMessage | null;
  /** The contents of its promise. */
  readonly report: { readonly vote: Vote | null; readonly decided: Value | null } | null;
  /** It rejected but was counted anyway, which only a bug can cause. */
  readonly isRejection: boolean;
}

export interface QuorumContext {
  readonly trace: RunTrace;
  readonly records: BranchRecords;
  /** Ids of the messages that this one causally depends on. */
  readonly causes: ReadonlySet<number>;
}

/** Empty for a message that needs no quorum. One that covers several slots may have several. */
export function getQuorumsForMessage(
  sent: TracedMessage,
  context: QuorumContext,
): readonly QuorumReport[] {
  const { message } = sent;
  if ('protocol' in message) return [];
  switch (message.kind) {
    case 'accept':
      return [basicQuorum(sent, message, 'promise', context)];
    case 'decided':
      return [basicQuorum(sent, message, 'accepted', context)];
    case 'p2a':
      return promiseQuorum(sent, message, context);
    case 'heartbeat':
      return voteQuorums(sent, message.ballot, [message.decidedUpTo], context);
    case 'decision': {
      const slots = message.values.map((_, i) => message.first + i);
      return voteQuorums(sent, message.ballot, slots, context);
    }
    default:
      return [];
  }
}

/** True if a leader counted this rejecting P2B, which only a bug can cause. */
export function isRejectionCountedAsVote(
  { message, ...sent }: TracedMessage,
  records: BranchRecords,
): boolean {
  if (message.kind !== 'p2b' || !isRejection(message)) return false;
  return wasCounted({ message, ...sent }, message.slot, records);
}

/**
 * Each server's executed slot as the leader knew it when it announced garbage collection. Null for
 * other messages, and if the leader only repeats what an earlier leader found.
 */
export function getExecutedSlotsForHeartbeat(
  sent: TracedMessage,
  records: BranchRecords,
): readonly number[] | null {
  const { message, from } = sent;
  if (message.kind !== 'heartbeat' || message.cleared === 0) return null;
  const snapshot = leadingSnapshot(sent, message.ballot, records);
  const executed = snapshot && getKnownExecutedSlots(getLeaderView(snapshot, from));
  return executed && Math.min(...executed) >= message.cleared ? executed : null;
}

/** Oldest first. */
export function getMessagesByIds(ids: ReadonlySet<number>, trace: RunTrace): TracedMessage[] {
  return [...ids].sort((a, b) => a - b).flatMap((id) => trace.messages[id - 1] ?? []);
}

/** The quorum size when the message was sent. */
function majorityAt(
  { sentEventIndex }: TracedMessage,
  slot: number,
  { snapshotAt }: BranchRecords,
): number {
  const snapshot = snapshotAt(sentEventIndex);
  return snapshot ? getQuorumSizeAt(snapshot.world, slot) : 0;
}

// Basic Paxos: the quorum is found among the message's causes.

const COUNTING_RULES = new Set(['proposer.adoptHighest', 'proposer.proposeOwn', 'proposer.decide']);

function basicQuorum(
  sent: TracedMessage,
  { ballot, seq }: LibraryMessage,
  kind: QuorumReport['kind'],
  { causes, trace, records }: QuorumContext,
): QuorumReport {
  const members: QuorumMember[] = [];
  for (const cause of getMessagesByIds(causes, trace)) {
    const reply = cause.message;
    if (reply.kind !== kind || cause.to !== sent.from) continue;
    if (reply.seq !== seq || !isSameBallot(reply.ballot, ballot)) continue;
    if (members.some(({ server }) => server === cause.from)) continue;
    const report = reply.kind === 'promise' ? { vote: reply.vote, decided: null } : null;
    members.push({ server: cause.from, message: cause, report, isRejection: false });
  }
  const counted = records
    .recordAt(sent.sentEventIndex)
    ?.explanations.find(({ rule }) => COUNTING_RULES.has(rule))?.because.count;
  const itself = { server: sent.from, message: null, report: null, isRejection: false };
  const own = typeof counted === 'number' && counted > members.length ? [itself] : [];
  return {
    kind,
    ballot,
    slot: null,
    majority: majorityAt(sent, seq, records),
    members: [...own, ...members],
  };
}

// Multi-Paxos: the quorum is read from the leader's state when it sent the message.

/** The promises that a P2A's leader held, and what they reported for its slot. */
function promiseQuorum(
  sent: TracedMessage,
  { ballot, slot }: MultiMessageOfKind<'p2a'>,
  context: QuorumContext,
): readonly QuorumReport[] {
  const snapshot = leadingSnapshot(sent, ballot, context.records);
  if (!snapshot) return [];
  const members = getSlotReports(snapshot, sent.from, slot).map(({ from, vote, decided }) => {
    const isPromise = ({ message }: TracedMessage) =>
      message.kind === 'p1b' && !isRejection(message) && isSameBallot(message.ballot, ballot);
    const message = latestFrom(from, sent, context.trace, isPromise);
    return { server: from, message, report: { vote, decided }, isRejection: false };
  });
  return quorum('promise', ballot, slot, members, majorityAt(sent, slot, context.records));
}

/**
 * The votes for the slots that a message announces as decided, if its sender counted the majority
 * itself.
 */
function voteQuorums(
  sent: TracedMessage,
  ballot: Ballot,
  slots: readonly number[],
  context: QuorumContext,
): readonly QuorumReport[] {
  const snapshot = leadingSnapshot(sent, ballot, context.records);
  if (!snapshot) return [];
  return slots.flatMap((slot) => {
    const { proposal } = getSlotView(snapshot, sent.from, slot);
    if (!proposal || proposal.votes.length < proposal.majority) return [];
    const members = proposal.votes.map((voter) => {
      const isCounted = (answer: TracedMessage) =>
        isP2B(answer.message, slot) && wasCounted(answer, slot, context.records);
      const message = latestFrom(voter, sent, context.trace, isCounted);
      const refused = message !== null && isRejection(message.message);
      return { server: voter, message, report: null, isRejection: refused };
    });
    return quorum('accepted', ballot, slot, members, proposal.majority);
  });
}

/**
 * The snapshot at sending, provided that the sender then held this ballot. A late duplicate proves
 * nothing.
 */
function leadingSnapshot(
  { from, sentEventIndex }: TracedMessage,
  ballot: Ballot,
  records: BranchRecords,
): Snapshot | null {
  const snapshot = records.snapshotAt(sentEventIndex);
  const present = snapshot && getMultiServer(snapshot, from)?.leader.context.ballot;
  return snapshot && present && isSameBallot(present, ballot) ? snapshot : null;
}

/** The last matching message from `from` that the sender had received before sending. */
function latestFrom(
  from: Address,
  { from: sender, sentEventIndex }: TracedMessage,
  { messages }: RunTrace,
  predicate: (answer: TracedMessage) => boolean,
): TracedMessage | null {
  const answer = messages.findLast(
    (candidate) =>
      candidate.from === from &&
      candidate.to === sender &&
      candidate.fate === 'received' &&
      (candidate.endEventIndex ?? Infinity) <= sentEventIndex &&
      predicate(candidate),
  );
  return answer ?? null;
}

const isP2B = (message: ClusterMessage, slot: number) =>
  message.kind === 'p2b' && message.slot === slot;

function wasCounted(
  { from, endEventIndex }: TracedMessage,
  slot: number,
  { recordAt }: BranchRecords,
) {
  const counting = recordAt(endEventIndex ?? 0)?.explanations ?? [];
  return counting.some(
    ({ rule, because }) =>
      (rule === 'leader.countVote' || rule === 'leader.decide') &&
      because.from === from &&
      because.slot === slot,
  );
}

function quorum(
  kind: QuorumReport['kind'],
  ballot: Ballot,
  slot: number,
  members: readonly QuorumMember[],
  majority: number,
): readonly QuorumReport[] {
  return members.length === 0 ? [] : [{ kind, ballot, slot, majority, members }];
}
