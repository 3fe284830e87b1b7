import { formatAddress } from '#simulator/address';
import { formatBallot } from '../../shared/ballot.ts';
import { formatCourseSlotMap, formatCourseVote } from '../../shared/courseNotation.ts';
import { listDecisions, listReports } from '../../shared/leaderPresenter.ts';
import { createMessageView } from '../../shared/presenterHelpers.ts';
import type { ProtocolLabels } from '../../shared/protocolLabels.ts';
import { getSlotEntries } from '../../shared/slotLists.ts';
import { formatShortEntry } from '../../shared/valueLabels.ts';
import type { MessageField, MessageView } from '../../shared/viewModels.ts';
import { pmmcProtocol } from '../adapter/index.ts';
import { getPmmcMessageSlots, type PmmcMessage, type PmmcMessageKind } from '../messages.ts';

const isRejection = (message: PmmcMessage): boolean =>
  pmmcProtocol.getMessageCategory(message) === 'reject';

/**
 * Display names for some kinds of message. A message is normally named after its general category,
 * which does not describe these kinds well.
 */
const NAMES: Partial<Record<PmmcMessageKind, string>> = {
  propose: 'propose',
  ping: 'ping',
  pong: 'pong',
  progress: 'progress',
  lease: 'lease request',
  grant: 'lease grant',
};

export function describeMessage(message: PmmcMessage): MessageView {
  const category = pmmcProtocol.getMessageCategory(message);
  const isRejected = category === 'reject';
  const base = createMessageView(category, message.attempt);
  const view: MessageView = {
    ...base,
    name: isRejected ? base.name : (NAMES[message.kind] ?? base.name),
    ballot: 'ballot' in message ? message.ballot : null,
    slots: getPmmcMessageSlots(message),
    coversAllSlots: message.kind === 'p1a' || message.kind === 'p1b',
  };
  switch (message.kind) {
    case 'propose':
      return {
        ...view,
        values: [{ slot: message.slot, value: message.value }],
        acceptors: message.configuration.acceptors,
      };
    case 'p1b':
      return isRejected
        ? { ...view, higherBallot: message.promised }
        : { ...view, reports: listReports(message.accepted) };
    case 'adopted':
      return { ...view, reports: listReports(message.pvalues) };
    case 'p2a':
      return {
        ...view,
        values: [{ slot: message.slot, value: message.value }],
        quorumReplyKind: 'p1b',
      };
    case 'p2b':
      // An acceptor also refuses a garbage-collected slot, whatever the ballot.
      return isRejected && message.cleared === undefined
        ? { ...view, higherBallot: message.promised }
        : view;
    case 'preempted':
      return { ...view, higherBallot: message.ballot };
    case 'decision':
      return { ...view, values: listDecisions(message.first, message.values) };
    case 'progress':
      return message.slotOut > 1 ? { ...view, upTo: [['applied', message.slotOut - 1]] } : view;
    default:
      return view;
  }
}

export function getMessageFields(
  message: PmmcMessage,
  { promised, accepted, decided, applied }: ProtocolLabels,
  currentSlot: number,
): readonly MessageField[] {
  switch (message.kind) {
    case 'propose':
      return [
        ['value', formatShortEntry(message.value)],
        ['acceptors of the slot', message.configuration.acceptors.map(formatAddress).join(', ')],
      ];
    case 'p1a':
    case 'ping':
      return [];
    case 'p1b':
      return isRejection(message)
        ? [['answer', `no: it ${promised} ${formatBallot(message.promised)}`]]
        : [
            ['answer', `${promised}, for every slot`],
            [
              accepted,
              formatCourseSlotMap(getSlotEntries(message.accepted), currentSlot, formatCourseVote),
            ],
          ];
    case 'p2a':
      return [['value', formatShortEntry(message.value)]];
    case 'p2b':
      if (message.cleared !== undefined)
        return [['answer', `no: cleared up to slot ${message.cleared}`]];
      return [
        ['answer', message.accepted ? accepted : `no: not ${accepted}`],
        [promised, formatBallot(message.promised)],
      ];
    case 'adopted':
      return [
        [
          accepted,
          formatCourseSlotMap(getSlotEntries(message.pvalues), currentSlot, formatCourseVote),
        ],
      ];
    case 'preempted':
      return [['says', 'a higher ballot is in use']];
    case 'decision': {
      const values = message.values.map((value, i) => [message.first + i, value] as const);
      return [[decided, formatCourseSlotMap(values, currentSlot, formatShortEntry)]];
    }
    case 'pong':
      return [['says', 'alive']];
    case 'progress':
      return [
        [`${applied} up to`, message.slotOut > 1 ? `slot ${message.slotOut - 1}` : 'nothing'],
      ];
    case 'lease':
      return [['asks', 'for the lease']];
    case 'grant':
      return [
        ['answer', message.granted ? 'granted' : 'another one holds it'],
        [`highest slot ${accepted}`, message.highest > 0 ? String(message.highest) : 'none'],
      ];
  }
}
