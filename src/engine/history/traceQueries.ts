/* Queries on a trace, which take logarithmic time. A range includes its first and last event. */

import { bisector } from 'd3-array';
import { getMainHarm } from '../safety/mainViolation.ts';
import type { Lapse } from '../scenario/lapse.ts';
import type { Snapshot } from '../scenario/run.ts';
import type { LibraryCall } from './libraryCalls.ts';
import type { RunTrace, TracedMessage } from './runTrace.ts';
import type { ClusterStanding, NetworkEvent, SlotEvent, StatusEvent } from './slotTrace.ts';

/** A run up to a cursor. */
export interface Position {
  readonly trace: RunTrace;
  readonly eventIndex: number;
  /** The snapshot at the cursor. */
  readonly snapshot: Snapshot;
}

/** A search that looks at no more slot events than this takes the same time in a run of any length. */
export const MAX_SLOT_EVENTS = 200;

const BY_EVENT = bisector(({ eventIndex }: { readonly eventIndex: number }) => eventIndex);
const BY_SENDING = bisector(({ sentEventIndex }: TracedMessage) => sentEventIndex);

/** How many of the events have happened by this event of the run. */
export const countSlotEvents = (events: readonly SlotEvent[], eventIndex: number): number =>
  BY_EVENT.right(events, eventIndex);

/** How many requests have been made by this event. */
export const countRequests = ({ requests }: RunTrace, eventIndex: number): number =>
  BY_EVENT.right(requests, eventIndex);

/** How many of the messages have been sent by this event. */
export const countSent = (messages: readonly TracedMessage[], eventIndex: number): number =>
  BY_SENDING.right(messages, eventIndex);

/** The cause of the main harm at the cursor. Null if there is no harm, or its cause was not found. */
export function getLapse({ trace, snapshot }: Pick<Position, 'trace' | 'snapshot'>): Lapse | null {
  const step = getMainHarm(snapshot.violations)?.step;
  return trace.lapses.find(({ harm }) => harm.step === step) ?? null;
}

export const getStanding = (
  { trace }: Pick<Position, 'trace'>,
  eventIndex: number,
): ClusterStanding =>
  (trace.slotEvents[countSlotEvents(trace.slotEvents, eventIndex) - 1] as SlotEvent).after;

/** The latest slot events up to this event. */
export const listRecentSlotEvents = (trace: RunTrace, eventIndex: number): readonly SlotEvent[] =>
  listBetween(trace.slotEvents, 0, eventIndex, MAX_SLOT_EVENTS);

/** @param limit of more items than this, only the latest are returned */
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

/** The events of the user's and the script's actions, including those on single messages. */
export const listActionsBetween = (
  { actions }: RunTrace,
  first: number,
  last: number,
): readonly number[] => sliceBetween(actions, (at) => at, first, last);

export type FaultOrRepair = StatusEvent | NetworkEvent;

const FAULT_KINDS: readonly string[] = ['crash', 'restart', 'pause', 'resume', 'network'];

/** The faults and repairs of servers and of the network. */
export const listFaultsBetween = (
  trace: RunTrace,
  first: number,
  last: number,
): readonly FaultOrRepair[] =>
  listActionsBetween(trace, first, last)
    .flatMap((at) => listBetween(trace.slotEvents, at, at))
    .filter((event): event is FaultOrRepair => FAULT_KINDS.includes(event.kind));

/** Whether the user or the script did anything but a fault or a repair, such as dropping or holding one message. */
export const wasMessageTouched = (trace: RunTrace, first: number, last: number): boolean =>
  listActionsBetween(trace, first, last).some(
    (at) => listFaultsBetween(trace, at, at).length === 0,
  );

/** The latest call of Start or Done up to the cursor. */
export const findLatestCall = ({
  trace,
  eventIndex,
}: Omit<Position, 'snapshot'>): LibraryCall | undefined =>
  listBetween(trace.libraryCalls, 0, eventIndex, 1)[0];
