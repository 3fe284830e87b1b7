import { binarySearchFirst } from '#lib/binarySearch';
import { isMessageAboutSlot } from '#protocols/registry/messages';
import { describeMessage, isRoutineMessage } from '#protocols/registry/presenters';
import { isRoutineKind } from '#protocols/shared/presenter';
import { createAppendOnlyIndex, getItemsAt } from '../../history/appendOnlyIndex.ts';
import type { NotableEvent, RunTrace, TracedMessage } from '../../history/runTrace.ts';
import { countSent } from '../../history/traceQueries.ts';
import type { EventLookup } from './highlight.ts';

export interface TimelineFilter {
  /** If set, the timeline shows only the messages and events that concern this slot. */
  readonly slot: number | null;
  /**
   * Whether the timeline shows heartbeats, acknowledgements and retries even if they change
   * nothing.
   */
  readonly showsRoutine: boolean;
  readonly showsPolls: boolean;
}

export const isRoutine = ({ message }: TracedMessage): boolean => isRoutineMessage(message);

export const concernsSlot = ({ message }: TracedMessage, slot: number | null): boolean =>
  slot === null || describeMessage(message).coversAllSlots || isMessageAboutSlot(message, slot);

export const matchesFilter = (message: TracedMessage, filter: TimelineFilter): boolean =>
  (filter.showsRoutine || !isRoutine(message)) && concernsSlot(message, filter.slot);

/**
 * Creates a function that gives indexed access to the matching items of an append-only list. Items
 * are addressed by rank, which is their position among the matching items.
 */
export function createSelection<T>(matches: (item: T) => boolean, stepOf: (item: T) => number) {
  const index = createAppendOnlyIndex((item: T) => matches(item) || null);
  return (list: readonly T[]) => {
    const indexes = index(list).get(true) ?? [];
    const at = (rank: number) => list[indexes[rank] ?? -1];
    /** How many matching items have happened by this event. */
    const countUpTo = (step: number): number =>
      binarySearchFirst(indexes.length, (rank) => stepOf(at(rank) as T) > step);
    return {
      at,
      countUpTo,
      /** Returns the last `count` matching items that have happened by the event `step`. */
      latest(step: number, count: number): T[] {
        const end = countUpTo(step);
        return getItemsAt(list, indexes.slice(Math.max(0, end - count), end));
      },
      /**
       * Returns at most `limit` matching items, evenly spaced between the positions `from`
       * (inclusive) and `to` (exclusive) among the matching items.
       */
      sample(from: number, to: number, limit: number): T[] {
        const count = Math.max(0, Math.min(limit, to - from));
        const rankOf = (i: number) => to - 1 - Math.floor(((count - 1 - i) * (to - from)) / count);
        return Array.from({ length: count }, (_, i) => at(rankOf(i)) as T);
      },
    };
  };
}

const createSelections = (filter: TimelineFilter) => ({
  messages: createSelection<TracedMessage>(
    (message) => matchesFilter(message, filter),
    ({ sentEventIndex }) => sentEventIndex,
  ),
  notables: createSelection<NotableEvent>(
    ({ kind, seq }) =>
      (kind !== 'poll' || filter.showsPolls) &&
      (!isRoutineKind(kind) || filter.showsRoutine) &&
      (filter.slot === null || seq === null || seq === filter.slot),
    ({ eventIndex }) => eventIndex,
  ),
});

const MAX_CACHED_FILTERS = 4;
const selectionsByFilter = new Map<string, ReturnType<typeof createSelections>>();

/**
 * Returns the messages and notable events that pass a timeline filter. Each item is tested only
 * once, so a step costs the same in a run of any length.
 */
export function select(trace: RunTrace, filter: TimelineFilter) {
  const key = `${filter.slot} ${filter.showsRoutine} ${filter.showsPolls}`;
  const selections = selectionsByFilter.get(key) ?? createSelections(filter);
  if (!selectionsByFilter.has(key) && selectionsByFilter.size >= MAX_CACHED_FILTERS)
    selectionsByFilter.clear();
  selectionsByFilter.set(key, selections);
  return {
    messages: selections.messages(trace.messages),
    notables: selections.notables(trace.notables),
  };
}

/** The message that an event delivered or dropped. */
export function getMessageEndedAt(
  trace: RunTrace,
  eventAt: EventLookup,
  step: number,
): TracedMessage | undefined {
  const event = eventAt(step);
  const isEnd = event?.type === 'deliver' || event?.type === 'drop';
  return isEnd ? trace.messages[event.wire - 1] : undefined;
}

/** The messages that an event sent. */
export function listMessagesSentAt({ messages }: RunTrace, step: number): readonly TracedMessage[] {
  return messages.slice(countSent(messages, step - 1), countSent(messages, step));
}
