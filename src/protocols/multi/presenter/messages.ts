import { formatBallot } from '../../shared/ballot.ts';
import { formatCourseSlotMap, formatCourseVote } from '../../shared/courseNotation.ts';
import { listDecisions, listReports } from '../../shared/leaderPresenter.ts';
import { createMessageView, getAttemptField } from '../../shared/presenterHelpers.ts';
import type { ProtocolLabels } from '../../shared/protocolLabels.ts';
import { getSlotEntries } from '../../shared/slotLists.ts';
import { formatShortEntry } from '../../shared/valueLabels.ts';
import type { MessageField, MessageView } from '../../shared/viewModels.ts';
import { multiProtocol } from '../adapter/index.ts';
import { getMultiMessageSlots, type MultiMessage, type P2B } from '../messages.ts';

const isRejection = (message: MultiMessage): boolean =>
  multiProtocol.getMessageCategory(message) === 'reject';

/** A vote or a rejection that carries only the acceptor's ballot, as in PMMC and the CS 505 slides. */
interface BareP2B extends Omit<P2B, 'ballot'> {
  readonly isBare: true;
  readonly ballot: P2B['promised'];
}

type ReadMessage = MultiMessage | BareP2B;

/**
 * Returns the message as its receiver interprets it. With the bug `late-rejections`, the leader
 * reads only a P2B's slot and promised ballot, so every P2B looks like a vote.
 */
export function getMessageAsRead(
  message: MultiMessage,
  enabledBugs: readonly string[],
): ReadMessage {
  return message.kind === 'p2b' && enabledBugs.includes('late-rejections')
    ? { ...message, isBare: true, ballot: message.promised, accepted: true }
    : message;
}

function getAttachedLog(message: ReadMessage): P2B['decided'] {
  return message.kind === 'p2a' || message.kind === 'p2b' ? message.decided : undefined;
}

export function describeMessage(message: ReadMessage): MessageView {
  const view = describeWithoutLog(message);
  const attachedLog = getAttachedLog(message);
  return attachedLog ? { ...view, attachedLog } : view;
}

function describeWithoutLog(message: ReadMessage): MessageView {
  if ('isBare' in message) {
    const { ballot, slot, attempt } = message;
    return { ...createMessageView('accepted', attempt), name: 'P2B', ballot, slots: [slot, slot] };
  }
  const category = multiProtocol.getMessageCategory(message);
  const view: MessageView = {
    ...createMessageView(category, 'attempt' in message ? message.attempt : 0),
    ballot: message.ballot,
    slots: getMultiMessageSlots(message),
    coversAllSlots: message.kind === 'p1a' || message.kind === 'p1b',
    higherBallot: category === 'reject' && 'promised' in message ? message.promised : null,
  };
  switch (message.kind) {
    case 'p1b':
      return category === 'reject'
        ? view
        : {
            ...view,
            reports: listReports(message.accepted),
            ...(message.decided.size > 0 && { reportedDecisions: message.decided }),
          };
    case 'p2a':
      return {
        ...view,
        values: [{ slot: message.slot, value: message.value }],
        quorumReplyKind: 'p1b',
      };
    case 'heartbeat':
      // Once everything is garbage-collected, the decided bound says nothing more.
      return {
        ...view,
        upTo: [
          ...(message.decidedUpTo > message.cleared
            ? [['decided', message.decidedUpTo] as const]
            : []),
          ...(message.cleared > 0 ? [['forgotten', message.cleared] as const] : []),
        ],
      };
    case 'heartbeat-reply':
      return message.executed > 0 ? { ...view, upTo: [['applied', message.executed]] } : view;
    case 'decision':
      return { ...view, values: listDecisions(message.first, message.values) };
    case 'pre-vote-reply':
      return { ...view, name: message.isLed ? 'pre-vote denied' : 'pre-vote granted' };
    default:
      return view;
  }
}

export function getMessageFields(
  message: ReadMessage,
  labels: ProtocolLabels,
  currentSlot: number,
): readonly MessageField[] {
  const fields = getFieldsWithoutLog(message, labels, currentSlot);
  const log = getAttachedLog(message);
  if (!log) return fields;
  return [
    ...fields,
    ['attached log', formatCourseSlotMap(getSlotEntries(log), currentSlot, formatShortEntry)],
  ];
}

function getFieldsWithoutLog(
  message: ReadMessage,
  { promised, accepted, decided, applied }: ProtocolLabels,
  currentSlot: number,
): readonly MessageField[] {
  if ('isBare' in message) return [[promised, formatBallot(message.promised)]];
  switch (message.kind) {
    case 'p1a':
      return getAttemptField(message.attempt);
    case 'p1b':
      return isRejection(message)
        ? [['answer', `no: it ${promised} ${formatBallot(message.promised)}`]]
        : [
            ['answer', `${promised}, for every slot`],
            [
              accepted,
              formatCourseSlotMap(getSlotEntries(message.accepted), currentSlot, formatCourseVote),
            ],
            [
              decided,
              formatCourseSlotMap(getSlotEntries(message.decided), currentSlot, formatShortEntry),
            ],
            ['cleared up to', upTo(message.cleared)],
          ];
    case 'p2a':
      return [
        ['value', formatShortEntry(message.value)],
        [`${decided} up to`, upTo(message.decidedUpTo)],
        ...getAttemptField(message.attempt),
      ];
    case 'p2b':
      return [
        ['answer', message.accepted ? accepted : `no: not ${accepted}`],
        [promised, formatBallot(message.promised)],
      ];
    case 'heartbeat':
      return [
        [`${decided} up to`, upTo(message.decidedUpTo)],
        ['cleared up to', upTo(message.cleared)],
      ];
    case 'heartbeat-reply':
      return [
        [`${applied} up to`, upTo(message.executed)],
        [`was told ${decided}`, upTo(message.decidedUpTo)],
        [promised, formatBallot(message.promised)],
      ];
    case 'pre-vote':
      return [['asks', 'do you hear a leader?']];
    case 'pre-vote-reply':
      return [
        ['answer', message.isLed ? 'it has a leader' : 'it hears none'],
        ['highest ballot seen', formatBallot(message.seen)],
      ];
    case 'decision': {
      const values = message.values.map((value, i) => [message.first + i, value] as const);
      return [[decided, formatCourseSlotMap(values, currentSlot, formatShortEntry)]];
    }
  }
}

const upTo = (slot: number): string => (slot === 0 ? 'nothing' : `slot ${slot}`);
