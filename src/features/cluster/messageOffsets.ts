import { isHeartbeat } from '../../session/selectors/messageLabels';
import { getMessageFateAt, type TracedMessage } from '../../session/selectors/runTrace';
import { PARKING_POSITIONS } from './messageProgress';

/**
 * How a message avoids others on its link. It is fixed when the message is sent, from the messages
 * in flight at that time, and never changes afterwards.
 */
export interface MessageOffset {
  /**
   * A fraction of the route. With manual delivery, the message's usual parking position may be
   * taken.
   */
  readonly shift: number;
  /** Puts the label on the other side of the route. */
  readonly flipped: boolean;
}

export interface MessageOffsetOptions {
  /** Manual delivery: messages are parked on their route. */
  readonly manual: boolean;
  /** Whether messages also avoid heartbeats. */
  readonly heartbeats: boolean;
}

interface Placed {
  readonly message: TracedMessage;
  readonly place: number;
}

/**
 * The offsets computed so far for a branch and, for each link, the messages that may still be
 * visible.
 */
interface OffsetCache {
  readonly offsets: MessageOffset[];
  readonly links: Map<string, readonly Placed[]>;
}

const NO_OFFSET: MessageOffset = { shift: 0, flipped: false };

// A branch's message array grows in place and is replaced on a fork, so it identifies the branch.
const cachesByMessages = new WeakMap<readonly TracedMessage[], Map<string, OffsetCache>>();

export function getMessageOffset(
  messages: readonly TracedMessage[],
  id: number,
  options: MessageOffsetOptions,
): MessageOffset {
  const cache = getCache(messages, options);
  for (const message of messages.slice(cache.offsets.length, id))
    assignOffset(cache, message, options);
  return cache.offsets[id - 1] ?? NO_OFFSET;
}

function getCache(
  messages: readonly TracedMessage[],
  { manual, heartbeats }: MessageOffsetOptions,
): OffsetCache {
  const known = cachesByMessages.get(messages) ?? new Map<string, OffsetCache>();
  cachesByMessages.set(messages, known);
  const key = `${manual} ${heartbeats}`;
  const cache = known.get(key) ?? { offsets: [], links: new Map() };
  known.set(key, cache);
  return cache;
}

function assignOffset(
  { offsets, links }: OffsetCache,
  message: TracedMessage,
  options: MessageOffsetOptions,
): void {
  if (!options.heartbeats && isHeartbeat(message.message)) {
    offsets.push(NO_OFFSET);
    return;
  }
  const link = `${message.from}-${message.to}`;
  const visible = (links.get(link) ?? []).filter((other) => isStillVisible(other, message));
  const taken = new Set(visible.map(({ place }) => place));
  const place = options.manual ? findFreeParkingIndex(message.id, taken) : findFreeLabelSide(taken);
  offsets.push(visible.length === 0 ? NO_OFFSET : offsetAt(place, message.id, options));
  links.set(link, [...visible, { message, place }]);
}

/**
 * Whether an earlier message is still drawn when a new one is sent. A dropped message also travels
 * part of its route.
 */
function isStillVisible({ message }: Placed, { sentEventIndex }: TracedMessage): boolean {
  return (
    message.sentEventIndex === sentEventIndex ||
    getMessageFateAt(message, sentEventIndex) === 'underWay'
  );
}

function offsetAt(place: number, id: number, { manual }: MessageOffsetOptions): MessageOffset {
  if (!manual) return { shift: 0, flipped: place % 2 === 1 };
  const shift =
    (PARKING_POSITIONS[place % PARKING_POSITIONS.length] ?? 0) -
    (PARKING_POSITIONS[id % PARKING_POSITIONS.length] ?? 0);
  return { shift, flipped: place % PARKING_POSITIONS.length >= FIRST_INTERLEAVED_INDEX };
}

/** Consecutive moving messages alternate the side of their labels. */
function findFreeLabelSide(taken: ReadonlySet<number>): number {
  for (let place = 0; ; place++) if (!taken.has(place)) return place;
}

/** A message parks at the position given by its id, or at the next free one. */
function findFreeParkingIndex(id: number, taken: ReadonlySet<number>): number {
  const own = id % PARKING_POSITIONS.length;
  for (let nth = 0; nth < PARKING_POSITIONS.length; nth++) {
    const place = (own + nth) % PARKING_POSITIONS.length;
    if (!taken.has(place)) return place;
  }
  return own;
}

/** Parking positions from this index on lie between earlier ones. */
const FIRST_INTERLEAVED_INDEX = 3;
