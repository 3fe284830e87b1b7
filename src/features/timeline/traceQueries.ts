import { bisector } from 'd3-array';
import { binarySearchFirst } from '../../lib/binarySearch';
import {
  countIndexesBelow,
  getItemsAt,
  type ListIndexes,
} from '../../session/selectors/appendOnlyIndex';
import type { EventLookup } from '../../session/selectors/highlight';
import { getMessageFateAt, type TracedMessage } from '../../session/selectors/runTrace';
import type { Micros } from '../../sim/time';

type Messages = readonly TracedMessage[];

const bySentEvent = bisector((message: TracedMessage) => message.sentEventIndex);
const bySentTime = bisector((message: TracedMessage) => message.sentAt);

/**
 * The number of messages sent up to an event index. They are a prefix, because messages are stored
 * in sending order.
 */
export const countMessagesSentBy = (messages: Messages, eventIndex: number): number =>
  bySentEvent.right(messages, eventIndex);

/** How many of the first `count` messages were sent before `time`. */
export const countMessagesSentBefore = (messages: Messages, count: number, time: Micros): number =>
  bySentTime.left(messages, time, 0, count);

/** Independent of the cursor. A message in flight lasts until it is due. */
const endOf = ({ endedAt, dueAt }: TracedMessage): Micros => Math.max(endedAt ?? dueAt, dueAt);

export interface TimeWindow {
  readonly from: Micros;
  readonly to: Micros;
}

/**
 * Those of the first `count` messages that overlap a time window. They are found by send time;
 * `longest` is the longest flight, and bounds how far before the window to look. Messages in
 * `inFlight` are included however old they are.
 * @param among if given, only messages at these indexes are considered
 */
export function getMessagesInWindow(
  messages: Messages,
  count: number,
  { from, to }: TimeWindow,
  longest: Micros,
  inFlight: readonly number[],
  among?: ListIndexes,
): TracedMessage[] {
  const first = countMessagesSentBefore(messages, count, from - longest);
  const last = countMessagesSentBefore(messages, count, Math.floor(to) + 1);
  const flying = new Set(inFlight);
  const old = inFlight.filter((id) => id <= first && id <= last).toSorted((a, b) => a - b);
  const sent = among
    ? getItemsAt(
        messages,
        among.slice(countIndexesBelow(among, first), countIndexesBelow(among, last)),
      )
    : messages.slice(first, last);
  const visible = sent.filter((m) => endOf(m) >= from || flying.has(m.id));
  return [...old.flatMap((id) => messages[id - 1] ?? []), ...visible];
}

/** When a message was put on hold; null if it is not held. */
export function findHoldTime(
  message: TracedMessage,
  eventIndex: number,
  eventAt: EventLookup,
): Micros | null {
  for (let at = eventIndex; at > message.sentEventIndex; at--) {
    const event = eventAt(at);
    if (event?.type === 'hold' && event.wire === message.id) return event.at;
  }
  return null;
}

/** The fate at an event index of a message that is known to have been sent. */
export const getSentMessageFate = (
  message: TracedMessage,
  eventIndex: number,
): TracedMessage['fate'] => getMessageFateAt(message, eventIndex) ?? 'underWay';

/** The index of the last event at or before `time`; 0 if there is none. */
export function findLastEventByTime(time: Micros, length: number, eventAt: EventLookup): number {
  return binarySearchFirst(length, (i) => (eventAt(i + 1)?.at ?? 0) > time);
}
