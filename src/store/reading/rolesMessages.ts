import type { Message } from '../../protocol/pmmc';
import type { ProtocolWords } from './protocolWords';
import { slideMap, slideValue, slideVote } from './slideWords';
import { entriesOf } from './slotLists';
import { formatBallot, isRefusal, nameOf } from './words';

/** What a message of PMMC carries, by name, beyond its kind and its ballot; of many slots, those around `focus`. */
export function rolesMessageFacts(
  message: Message,
  { promised, accepted, decided, applied }: ProtocolWords,
  focus: number,
): readonly (readonly [name: string, value: string])[] {
  switch (message.kind) {
    case 'propose':
      return [
        ['value', slideValue(message.value)],
        ['acceptors of the slot', message.configuration.acceptors.map(nameOf).join(', ')],
      ];
    case 'p1a':
    case 'ping':
      return [];
    case 'p1b':
      return isRefusal(message)
        ? [['answer', `no: it ${promised} ${formatBallot(message.promised)}`]]
        : [
            ['answer', `${promised}, for every slot`],
            [accepted, slideMap(entriesOf(message.accepted), focus, slideVote)],
          ];
    case 'p2a':
      return [['value', slideValue(message.value)]];
    case 'p2b':
      if (message.cleared !== undefined)
        return [['answer', `no: garbage-collected up to slot ${message.cleared}`]];
      return [
        ['answer', message.accepted ? accepted : `no: not ${accepted}`],
        [promised, formatBallot(message.promised)],
      ];
    case 'adopted':
      return [[accepted, slideMap(entriesOf(message.pvalues), focus, slideVote)]];
    case 'preempted':
      return [['says', 'a higher ballot is in use']];
    case 'decision': {
      const values = message.values.map((value, i) => [message.first + i, value] as const);
      return [[decided, slideMap(values, focus, slideValue)]];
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
