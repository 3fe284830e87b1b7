import { groups, sort } from 'd3-array';
import type { TracedMessage } from '#engine/history/runTrace';
import { countSent } from '#engine/history/traceQueries';
import type { EventLookup } from '#engine/narration/facts/highlight';
import type { Snapshot } from '#engine/scenario/run';
import type { ClusterMessage } from '#protocols/api/world';
import { type Envelope, isHeld } from '#simulator/world';
import type { MessageModel } from '../types.ts';

export type SentMessage = Pick<Envelope<ClusterMessage>, 'id' | 'from' | 'to' | 'message'>;

export interface DrawnMessage extends SentMessage {
  readonly state: MessageModel['state'];
  readonly isFaint?: boolean;
  /**
   * Whether the run has moved on since this message was delivered or dropped. The servers' cards
   * then show their state at a later time, so the message's label says "earlier".
   */
  readonly isEarlier?: boolean;
}

/** The messages in flight or held, oldest first. */
export function getPendingMessages({ world }: Snapshot): readonly DrawnMessage[] {
  return [...world.wires, ...world.held]
    .sort((a, b) => a.id - b.id)
    .map((envelope) => ({ ...envelope, state: isHeld(world, envelope.id) ? 'held' : 'in-flight' }));
}

/**
 * The maximum number of arrows drawn in one direction between two nodes. More could be neither
 * distinguished nor clicked.
 */
const MAX_MESSAGES_PER_LINK = 4;

/**
 * Returns the messages to draw, oldest first, with at most `MAX_MESSAGES_PER_LINK` for each
 * direction of a link. Messages that the caption refers to are kept first, and then the oldest.
 * @param cited the ids of the messages that the caption refers to
 */
export function selectDrawable(
  messages: readonly DrawnMessage[],
  cited: ReadonlySet<number>,
): readonly DrawnMessage[] {
  const drawable = groups(messages, ({ from, to }) => `${from} ${to}`).flatMap(([, all]) =>
    sort(all, ({ id }) => !cited.has(id)).slice(0, MAX_MESSAGES_PER_LINK),
  );
  return sort(drawable, ({ id }) => id);
}

export const toEndedMessage = (message: TracedMessage): DrawnMessage => ({
  ...message,
  state: message.fate === 'received' ? 'delivered' : 'dropped',
});

/**
 * Returns the messages lost at one event: the message that the event dropped, if any, and the
 * messages that it sent but that will never arrive.
 */
export function getDroppedMessages(
  messages: readonly TracedMessage[],
  eventAt: EventLookup,
  eventIndex: number,
): readonly DrawnMessage[] {
  const event = eventAt(eventIndex);
  const ended = event && 'wire' in event ? messages[event.wire - 1] : undefined;
  return [
    ...(ended?.endEventIndex === eventIndex && ended.fate !== 'received' ? [ended] : []),
    ...messages
      .slice(countSent(messages, eventIndex - 1), countSent(messages, eventIndex))
      .filter(({ endEventIndex }) => endEventIndex === eventIndex),
  ].map((message) => ({ ...message, state: 'dropped' }));
}
