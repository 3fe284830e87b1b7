/* The parts of a trace between two events, both included. Each is found by bisection. */

import { binarySearchFirst } from '../../lib/binarySearch';
import type { Snapshot } from '../../scenario/run';
import type { RunTrace, TracedMessage } from './runTrace';
import type { NetworkEvent, StatusEvent } from './slotTrace';

/** A run up to a cursor. */
export interface Position {
  readonly trace: RunTrace;
  readonly eventIndex: number;
  readonly snapshot: Snapshot;
}

/** @param limit of more items than this, only the latest are returned */
export function sliceBetween<T>(
  list: readonly T[],
  getEvent: (item: T) => number,
  first: number,
  last: number,
  limit = Infinity,
): readonly T[] {
  const start = binarySearchFirst(list.length, (i) => getEvent(list[i] as T) >= first);
  const end = binarySearchFirst(list.length, (i) => getEvent(list[i] as T) > last);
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
  limit: number,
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
