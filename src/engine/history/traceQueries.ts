/*
 * Queries on a trace. They find events by binary search, so they stay fast in a long run. A range
 * of events includes both its first and its last event.
 */

import { bisector } from 'd3-array';
import { getMainHarm } from '../safety/mainViolation.ts';
import type { Lapse } from '../scenario/lapse.ts';
import type { Snapshot } from '../scenario/run.ts';
import type { LibraryCall } from './libraryCalls.ts';
import type { RunTrace, TracedMessage } from './runTrace.ts';
import type { ClusterStanding, NetworkEvent, SlotEvent, StatusEvent } from './slotTrace.ts';

/** A position in a run: the index of the event at the cursor, the state after it, and the trace. */
export interface Position {
  readonly trace: RunTrace;
  readonly eventIndex: number;
  /** The state of the run after the event `eventIndex`. */
  readonly snapshot: Snapshot;
}

/**
 * The maximum number of slot events that a search through a run's recent past examines. The limit
 * keeps the cost of such a search independent of the run's length.
 */
export const MAX_SLOT_EVENTS = 200;

const BY_EVENT = bisector(({ eventIndex }: { readonly eventIndex: number }) => eventIndex);
const BY_SENDING = bisector(({ sentEventIndex }: TracedMessage) => sentEventIndex);

/** Returns how many of the slot events happened at or before the run's event `eventIndex`. */
export const countSlotEvents = (events: readonly SlotEvent[], eventIndex: number): number =>
  BY_EVENT.right(events, eventIndex);

/** Returns how many requests were made at or before the event `eventIndex`. */
export const countRequests = ({ requests }: RunTrace, eventIndex: number): number =>
  BY_EVENT.right(requests, eventIndex);

/** Returns how many of the messages were sent at or before the event `eventIndex`. */
export const countSent = (messages: readonly TracedMessage[], eventIndex: number): number =>
  BY_SENDING.right(messages, eventIndex);

/**
 * Returns the lapse: the event that is blamed for the most important wrong outcome so far, such as
 * two values being chosen. Returns null if there is no wrong outcome, or if its cause was not
 * found.
 */
export function getLapse({ trace, snapshot }: Pick<Position, 'trace' | 'snapshot'>): Lapse | null {
  const step = getMainHarm(snapshot.violations)?.step;
  return trace.lapses.find(({ harm }) => harm.step === step) ?? null;
}

export const getStanding = (
  { trace }: Pick<Position, 'trace'>,
  eventIndex: number,
): ClusterStanding =>
  (trace.slotEvents[countSlotEvents(trace.slotEvents, eventIndex) - 1] as SlotEvent).after;

/** Returns the latest slot events up to `eventIndex`, at most `MAX_SLOT_EVENTS` of them. */
export const listRecentSlotEvents = (trace: RunTrace, eventIndex: number): readonly SlotEvent[] =>
  listBetween(trace.slotEvents, 0, eventIndex, MAX_SLOT_EVENTS);

/**
 * Returns the items whose event index is between `first` and `last`, both inclusive. The list must
 * be sorted by event index.
 * @param limit if more items match, only this many of the latest are returned
 */
export function sliceBetween<T>(
  list: readonly T[],
  getEvent: (item: T) => number,
  first: number,
  last: number,
  limit = Infinity,
): readonly T[] {
  const byEvent = bisector(getEvent);
  const start = byEvent.left(list, first);
  const end = byEvent.right(list, last);
  return list.slice(Math.max(start, end - limit), end);
}

export const listBetween = <T extends { readonly eventIndex: number }>(
  list: readonly T[],
  first: number,
  last: number,
  limit?: number,
): readonly T[] => sliceBetween(list, ({ eventIndex }) => eventIndex, first, last, limit);

export const listSentBetween = (
  { messages }: RunTrace,
  first: number,
  last: number,
  limit?: number,
): readonly TracedMessage[] =>
  sliceBetween(messages, ({ sentEventIndex }) => sentEventIndex, first, last, limit);

/**
 * Returns the event indexes of the faults and repairs that the user or the script made between two
 * events, both inclusive. This includes actions on a single message, such as dropping it.
 */
export const listActionsBetween = (
  { actions }: RunTrace,
  first: number,
  last: number,
): readonly number[] => sliceBetween(actions, (at) => at, first, last);

export type FaultOrRepair = StatusEvent | NetworkEvent;

/** Returns the crashes, restarts, pauses, resumes and network changes between two events. */
export const listFaultsBetween = (
  trace: RunTrace,
  first: number,
  last: number,
): readonly FaultOrRepair[] =>
  // The first slot event of an action is the action itself. An action on a message has none.
  listActionsBetween(trace, first, last).flatMap(
    (at) => (listBetween(trace.slotEvents, at, at)[0] as FaultOrRepair | undefined) ?? [],
  );

/**
 * Whether the user or the script acted on an individual message between two events, for example by
 * dropping or holding it. Any action that is not a fault or repair of a server or the network
 * counts.
 */
export const wasMessageTouched = (trace: RunTrace, first: number, last: number): boolean =>
  listActionsBetween(trace, first, last).some(
    (at) => listFaultsBetween(trace, at, at).length === 0,
  );

/** Returns the latest call of the Paxos library (Start or Done) at or before the cursor. */
export const findLatestCall = ({
  trace,
  eventIndex,
}: Omit<Position, 'snapshot'>): LibraryCall | undefined =>
  listBetween(trace.libraryCalls, 0, eventIndex, 1)[0];
