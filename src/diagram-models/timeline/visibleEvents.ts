import { isMessageAboutSlot } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { binarySearchFirst } from '../../lib/binarySearch';
import { isRoutineMark } from '../../paxos/presenter';
import { createAppendOnlyIndex, getItemsAt } from '../../session/indexes/appendOnlyIndex';
import type { RunTrace, TracedMessage, TraceMark } from '../../session/indexes/runTrace';
import type { EventLookup } from '../../session/queries/highlight';

export interface TimelineFilter {
  /** Shows only what concerns this slot. */
  readonly slot: number | null;
  /** Shows heartbeats, acknowledgements and retries even if they change nothing. */
  readonly showsRoutine: boolean;
  readonly showsPolls: boolean;
}

export function isRoutine({ message }: TracedMessage): boolean {
  const { routine, category } = describeMessage(message);
  return category === 'ack' || (routine !== null && category !== 'reply');
}

const concernsSlot = ({ message }: TracedMessage, slot: number | null): boolean =>
  slot === null || describeMessage(message).coversAllSlots || isMessageAboutSlot(message, slot);

export const matchesFilter = (message: TracedMessage, filter: TimelineFilter): boolean =>
  (filter.showsRoutine || !isRoutine(message)) && concernsSlot(message, filter.slot);

/** The matching items of an append-only list, addressed by their rank. */
export function createSelection<T>(matches: (item: T) => boolean, stepOf: (item: T) => number) {
  const index = createAppendOnlyIndex((item: T) => matches(item) || null);
  return (list: readonly T[]) => {
    const indexes = index(list).get(true) ?? [];
    const at = (rank: number) => list[indexes[rank] ?? -1];
    /** How many have happened by this event. */
    const countUpTo = (step: number): number =>
      binarySearchFirst(indexes.length, (rank) => stepOf(at(rank) as T) > step);
    return {
      at,
      countUpTo,
      /** The last `count` that have happened by this event. */
      latest(step: number, count: number): T[] {
        const end = countUpTo(step);
        return getItemsAt(list, indexes.slice(Math.max(0, end - count), end));
      },
      /** At most `limit` of the ranks from `from` to before `to`, evenly spread. */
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
  marks: createSelection<TraceMark>(
    ({ kind, seq }) =>
      (kind !== 'poll' || filter.showsPolls) &&
      (!isRoutineMark(kind) || filter.showsRoutine) &&
      (filter.slot === null || seq === null || seq === filter.slot),
    ({ eventIndex }) => eventIndex,
  ),
});

const MAX_CACHED_FILTERS = 4;
const selectionsByFilter = new Map<string, ReturnType<typeof createSelections>>();

/** Each message and mark is tested once per filter, so a step costs the same in a run of any length. */
export function select(trace: RunTrace, filter: TimelineFilter) {
  const key = `${filter.slot} ${filter.showsRoutine} ${filter.showsPolls}`;
  const selections = selectionsByFilter.get(key) ?? createSelections(filter);
  if (!selectionsByFilter.has(key) && selectionsByFilter.size >= MAX_CACHED_FILTERS)
    selectionsByFilter.clear();
  selectionsByFilter.set(key, selections);
  return { messages: selections.messages(trace.messages), marks: selections.marks(trace.marks) };
}

/** The event `count` matching messages after (or, if negative, before) `step`; null past the last. */
export function findStepAfterMessages(
  trace: RunTrace,
  filter: TimelineFilter,
  step: number,
  count: number,
): number | null {
  const { messages } = select(trace, filter);
  // Several messages can be sent in one event, so going back starts before all of them.
  const rank =
    count < 0 ? messages.countUpTo(step - 1) + count : messages.countUpTo(step) + count - 1;
  return messages.at(Math.max(0, rank))?.sentEventIndex ?? null;
}

/** How many matching messages were sent in these events, including both. */
export function countMessages(
  trace: RunTrace,
  filter: TimelineFilter,
  firstStep: number,
  lastStep: number,
): number {
  const { messages } = select(trace, filter);
  return messages.countUpTo(lastStep) - messages.countUpTo(firstStep - 1);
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

export interface EventWindow {
  readonly lastStep: number;
  /** The window begins at `firstStep` or, if that is later, this many messages before its end. */
  readonly messageCount: number;
  readonly firstStep?: number;
}

/** A longer window shows an even sample. */
const MAX_DRAWN = 300;
/** How far back to look for the arrival of messages that were sent before the window. */
const MAX_SCANNED_EVENTS = 400;

/** The messages and marks to draw. A routine message is among them if it led to one of the others. */
export function getVisibleEvents(
  trace: RunTrace,
  eventAt: EventLookup,
  filter: TimelineFilter,
  window: EventWindow,
) {
  const selected = select(trace, filter);
  const { lastStep, messageCount } = window;
  const [messageEnd, markEnd] = [selected.messages, selected.marks].map((items) =>
    items.countUpTo(lastStep),
  ) as [number, number];
  const firstStep = Math.max(
    window.firstStep ?? 0,
    selected.messages.at(messageEnd - messageCount)?.sentEventIndex ?? 0,
    selected.marks.at(markEnd - 2 * messageCount)?.eventIndex ?? 0,
  );
  const messageStart = selected.messages.countUpTo(firstStep - 1);
  const messages = new Set(selected.messages.sample(messageStart, messageEnd, MAX_DRAWN));
  const marks = selected.marks.sample(selected.marks.countUpTo(firstStep - 1), markEnd, Infinity);
  const isSampled = messages.size < messageEnd - messageStart;

  const getEndedAt = (step: number) => getMessageEndedAt(trace, eventAt, step);
  if (!isSampled) {
    const effects = [
      ...[...messages].map(({ sentEventIndex }) => sentEventIndex),
      ...marks.slice(-MAX_DRAWN).map(({ eventIndex }) => eventIndex),
    ];
    for (const cause of effects.map(getEndedAt))
      if (cause && (isRoutine(cause) || concernsSlot(cause, filter.slot))) messages.add(cause);
    for (let step = Math.max(firstStep, lastStep - MAX_SCANNED_EVENTS); step <= lastStep; step++) {
      const ended = getEndedAt(step);
      if (ended && ended.sentEventIndex < firstStep && matchesFilter(ended, filter))
        messages.add(ended);
    }
  }
  const countSentBy = (step: number) =>
    binarySearchFirst(
      trace.messages.length,
      (i) => (trace.messages[i]?.sentEventIndex ?? 0) > step,
    );
  const sentInWindow = countSentBy(lastStep) - countSentBy(firstStep - 1);
  const drawn = [...messages].filter(({ sentEventIndex }) => sentEventIndex >= firstStep).length;
  return { firstStep, messages, marks, isSampled, hasHidden: drawn < sentInWindow };
}
