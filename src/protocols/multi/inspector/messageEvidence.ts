import type { Address } from '#simulator/address';
import type {
  MessageEvidence,
  MessageHistory,
  QuorumReport,
  SentMessage,
} from '../../api/protocolInspector';
import { type Ballot, isSameBallot } from '../../shared/ballot';
import { getKnownExecutedSlots } from '../../shared/leaderPresenter';
import type { MultiMessage } from '..';
import { getLeaderView, getSlotReports, getSlotView } from '../presenter/leader';
import type { MultiTypes } from '../presenter/types';

interface Sending extends MessageHistory<MultiTypes> {
  readonly sent: SentMessage;
  readonly ballot: Ballot;
}

/** Reads the quorums from the state of the leader that sent the message. */
export function getMessageEvidence(
  sent: SentMessage,
  history: MessageHistory<MultiTypes>,
): MessageEvidence {
  const message = sent.message as MultiMessage;
  if (message.kind === 'p2b') {
    const isCountedRejection = !message.accepted && wasCounted(sent, message.slot, history);
    return { quorums: [], isCountedRejection };
  }
  const { ballot } = message;
  const { sender } = history;
  // If the sender no longer held the ballot, this is a late duplicate and its state proves nothing.
  if (!isSameBallot(sender.state?.leader.context.ballot ?? null, ballot)) return { quorums: [] };
  const sending = { ...history, sent, ballot };
  switch (message.kind) {
    case 'p2a':
      return { quorums: getPromiseQuorum(sending, message.slot) };
    case 'decision':
      return {
        quorums: message.values.flatMap((_, i) => getVoteQuorum(sending, message.first + i)),
      };
    case 'heartbeat': {
      const quorums = getVoteQuorum(sending, message.decidedUpTo);
      const appliedSlots = message.cleared > 0 && getKnownExecutedSlots(getLeaderView(sender));
      // A new leader may only repeat what an earlier leader found.
      const isOwnFinding = appliedSlots && Math.min(...appliedSlots) >= message.cleared;
      return isOwnFinding ? { quorums, appliedSlots } : { quorums };
    }
    default:
      return { quorums: [] };
  }
}

/** The promises that the leader held, and what they reported for the slot. */
function getPromiseQuorum(sending: Sending, slot: number): readonly QuorumReport[] {
  const { ballot, sender } = sending;
  const isPromise = (reply: MultiMessage) =>
    reply.kind === 'p1b' &&
    isSameBallot(reply.ballot, ballot) &&
    isSameBallot(reply.promised, ballot);
  const members = getSlotReports(sender, slot).map(({ from, vote, decided }) => ({
    server: from,
    message: findLastReply(sending, from, isPromise),
    report: { vote, decided },
    isRejection: false,
  }));
  return members.length === 0 ? [] : [{ kind: 'promise', ballot, slot, members }];
}

/** The votes for a decided slot, if the sender counted the majority itself. */
function getVoteQuorum(sending: Sending, slot: number): readonly QuorumReport[] {
  const { ballot, sender } = sending;
  const { proposal } = getSlotView(sender, slot);
  if (!proposal || proposal.votes.length < proposal.majority) return [];
  const isCounted = (reply: MultiMessage, sent: SentMessage) =>
    reply.kind === 'p2b' && reply.slot === slot && wasCounted(sent, slot, sending);
  const members = proposal.votes.map((server) => {
    const message = findLastReply(sending, server, isCounted);
    const reply = message?.message as MultiMessage | undefined;
    return { server, message, report: null, isRejection: reply?.kind === 'p2b' && !reply.accepted };
  });
  return [{ kind: 'accepted', ballot, slot, members }];
}

/** The last matching message from `from` that the sender had received before sending. */
function findLastReply(
  { sent, messages }: Sending,
  from: Address,
  matches: (reply: MultiMessage, sent: SentMessage) => boolean,
): SentMessage | null {
  const reply = messages.findLast(
    (candidate) =>
      candidate.from === from &&
      candidate.to === sent.from &&
      candidate.fate === 'received' &&
      (candidate.endEventIndex ?? Infinity) <= sent.sentEventIndex &&
      matches(candidate.message as MultiMessage, candidate),
  );
  return reply ?? null;
}

function wasCounted(reply: SentMessage, slot: number, history: MessageHistory): boolean {
  return history
    .explanationsAt(reply.endEventIndex ?? 0)
    .some(
      ({ rule, because }) =>
        (rule === 'leader.countVote' || rule === 'leader.decide') &&
        because.from === reply.from &&
        because.slot === slot,
    );
}
