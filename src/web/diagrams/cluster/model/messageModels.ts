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
  /** The run has moved on since it ended, so the cards show a later state than it met. */
  readonly isEarlier?: boolean;
}

/** The messages in flight or held, oldest first. */
export function getPendingMessages({ world }: Snapshot): readonly DrawnMessage[] {
  return [...world.wires, ...world.held]
    .sort((a, b) => a.id - b.id)
    .map((envelope) => ({ ...envelope, state: isHeld(world, envelope.id) ? 'held' : 'in-flight' }));
}

/** More arrows than this between two nodes could be neither told apart nor clicked. */
const MAX_MESSAGES_PER_LINK = 4;

/**
 * The few messages that each direction of a link has room for, oldest first. The cited ones take
 * precedence, and then the oldest.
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

/** The message that an event dropped, and those that it sent but that will never arrive. */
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
      .filter(({ fate }) => fate === 'lost' || fate === 'cut' || fate === 'deaf'),
  ].map((message) => ({ ...message, state: 'dropped' }));
}
