import { isRejection } from '../../cluster/messages';
import type { ClusterMessage } from '../../cluster/world';
import type { Ballot } from '../../paxos/ballot';
import { formatBallot } from '../../paxos/ballot';
import type { PhraseOrString } from '../../paxos/phrase';
import { say } from '../../paxos/phrase';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import {
  formatMessageSlots,
  getMessageAccessibleName,
} from '../../session/selectors/messageLabels';
import { getPmmcMessageFields } from '../../session/selectors/pmmcMessageFields';
import type { ProtocolLabels } from '../../session/selectors/protocolLabels';
import type { TracedMessage } from '../../session/selectors/runTrace';
import {
  getEntriesAroundSlot,
  getSlotEntries,
  type SlotEntry,
} from '../../session/selectors/slotLists';
import { formatShortEntry } from '../../session/selectors/valueLabels';
import { formatAddress } from '../../sim/address';
import type { Micros } from '../../sim/time';
import { microsToMs } from '../../sim/time';
import type { MessageFlight } from './arrowGeometry';
import { formatFractionalMs } from './ticks';

export type TooltipRow = readonly [name: string, text: string];

const FATE_LABELS: Readonly<Record<Exclude<TracedMessage['fate'], 'underWay'>, string>> = {
  received: 'received',
  dropped: 'dropped',
  lost: 'lost',
  cut: 'lost at a cut link',
  deaf: 'lost: the receiver is deaf',
  crashed: 'lost: the receiver was down',
};

/** For example, "prepare 1.S1, S1 to S3, instance 0", followed by its fate once it has ended. */
export function getArrowAccessibleName(
  message: TracedMessage,
  fate: TracedMessage['fate'],
): PhraseOrString {
  const name = getMessageAccessibleName(message);
  return fate === 'underWay' ? name : say`${name}, ${FATE_LABELS[fate]}`;
}

/** A message's payload and fate. Long slot lists are cut to the slots around `focus`. */
export function getMessageTooltipRows(
  { message: traced, fate, endedAt, heldAt }: MessageFlight,
  words: ProtocolLabels,
  focus: number,
): TooltipRow[] {
  const { message, sentAt } = traced;
  const until =
    fate === 'underWay'
      ? heldAt === null
        ? 'under way'
        : `held since ${formatTime(heldAt)}`
      : FATE_LABELS[fate];
  const took = endedAt !== null && endedAt > sentAt ? ` ${formatTime(endedAt)}` : '';
  return [
    ...getPayloadRows(message, words, focus),
    ['sent', formatTime(sentAt)],
    ['then', `${until}${took}`],
  ];
}

/** For example, "S1 → S3, instance 0" or "S3 → S2, slots 2 to 4". */
export function describeMessageRoute({ from, to, message }: TracedMessage): string {
  const route = `${formatAddress(from)} → ${formatAddress(to)}`;
  const about = 'seq' in message ? `instance ${message.seq}` : formatMessageSlots(message);
  return about ? `${route}, ${about}` : route;
}

function getPayloadRows(
  message: ClusterMessage,
  words: ProtocolLabels,
  focus: number,
): TooltipRow[] {
  if ('protocol' in message) return [...getPmmcMessageFields(message, words, focus)];
  const promised = (ballot: Ballot | null): TooltipRow => [words.promised, formatBallot(ballot)];
  const decidedUpTo = (slot: number): TooltipRow => [words.decided, upTo(slot)];
  /** The decisions that the sender knows of. */
  const decided = (values: readonly SlotEntry<Value>[]): TooltipRow[] =>
    values.length === 0 ? [] : [[words.decided, formatSlotList(values, focus, formatShortEntry)]];
  switch (message.kind) {
    case 'accept':
    case 'decided':
      return [['value', formatShortEntry(message.value)]];
    case 'promise':
      return [['its vote', formatVote(message.vote)]];
    case 'reject':
      return [promised(message.promised)];
    case 'request': {
      const { op, key, value } = message.operation;
      return [['asks', op === 'get' ? `get ${key}` : `${op} ${key}: ${formatShortEntry(value)}`]];
    }
    case 'reply':
      return [['result', message.result === null ? 'none' : formatShortEntry(message.result)]];
    case 'p1b':
      return isRejection(message)
        ? [['says', 'refused'], promised(message.promised)]
        : [
            promised(message.promised),
            ['reports', formatSlotList(getSlotEntries(message.accepted), focus, formatVote)],
            ...decided(getSlotEntries(message.decided)),
          ];
    case 'p2a':
      return [['value', formatShortEntry(message.value)], decidedUpTo(message.decidedUpTo)];
    case 'p2b':
      return [['says', message.accepted ? words.accepted : 'refused'], promised(message.promised)];
    case 'heartbeat':
      return [
        decidedUpTo(message.decidedUpTo),
        ...(message.cleared === 0
          ? []
          : [[words.applied, `by everybody ${upTo(message.cleared)}`] as const]),
      ];
    case 'heartbeat-reply':
      return [[words.applied, upTo(message.executed)]];
    case 'pre-vote':
      return [['asks', 'do you hear a leader?']];
    case 'pre-vote-reply':
      return [['says', message.isLed ? 'it has a leader' : 'it hears none']];
    case 'decision':
      return decided(message.values.map((value, i) => [message.first + i, value] as const));
    default:
      return [];
  }
}

const upTo = (slot: number): string => (slot === 0 ? 'nothing yet' : `up to slot ${slot}`);

/** For example, "slot 2: B at 1.S2, slot 3: ∅ at 1.S2 and 4 others". */
function formatSlotList<T>(
  all: readonly SlotEntry<T>[],
  focus: number,
  words: (entry: T) => string,
): string {
  if (all.length === 0) return 'no vote';
  const { entries, earlier, later } = getEntriesAroundSlot(all, focus);
  const list = entries.map(([slot, entry]) => `slot ${slot}: ${words(entry)}`).join(', ');
  const others = earlier + later;
  return others === 0 ? list : `${list} and ${others} other${others > 1 ? 's' : ''}`;
}

function formatVote(vote: Vote | null): string {
  return vote ? `${formatShortEntry(vote.value)} at ${formatBallot(vote.ballot)}` : 'none yet';
}

const formatTime = (time: Micros): string =>
  `${formatFractionalMs(Math.round(microsToMs(time) * 10) / 10)} ms`;
