import { isRejection } from '../../cluster/messages';
import { formatBallot } from '../../paxos/ballot';
import type { PmmcMessage } from '../../protocols/pmmc';
import { formatAddress } from '../../sim/address';
import { formatCourseSlotMap, formatCourseValue, formatCourseVote } from './courseNotation';
import type { ProtocolLabels } from './protocolLabels';
import { getSlotEntries } from './slotLists';

/**
 * The labelled contents of a PMMC message, apart from its kind and ballot. Of many slots, only
 * those around `focus` are listed.
 */
export function getPmmcMessageFields(
  message: PmmcMessage,
  { promised, accepted, decided, applied }: ProtocolLabels,
  focus: number,
): readonly (readonly [name: string, value: string])[] {
  switch (message.kind) {
    case 'propose':
      return [
        ['value', formatCourseValue(message.value)],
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
              formatCourseSlotMap(getSlotEntries(message.accepted), focus, formatCourseVote),
            ],
          ];
    case 'p2a':
      return [['value', formatCourseValue(message.value)]];
    case 'p2b':
      if (message.cleared !== undefined)
        return [['answer', `no: garbage-collected up to slot ${message.cleared}`]];
      return [
        ['answer', message.accepted ? accepted : `no: not ${accepted}`],
        [promised, formatBallot(message.promised)],
      ];
    case 'adopted':
      return [
        [accepted, formatCourseSlotMap(getSlotEntries(message.pvalues), focus, formatCourseVote)],
      ];
    case 'preempted':
      return [['says', 'a higher ballot is in use']];
    case 'decision': {
      const values = message.values.map((value, i) => [message.first + i, value] as const);
      return [[decided, formatCourseSlotMap(values, focus, formatCourseValue)]];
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
