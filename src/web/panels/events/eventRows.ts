import { bisectRight } from 'd3-array';

/**
 * A row of the event list: one event, or a run of routine events. `first` and `last` are inclusive
 * event indexes.
 */
export interface EventRowRange {
  readonly first: number;
  readonly last: number;
  /**
   * Whether the row is collapsed, and shows only how many routine events (such as heartbeats) it
   * contains.
   */
  readonly folded: boolean;
  readonly routine: boolean;
}

/**
 * The rows of the event list, which cover the current branch of the run up to the playback
 * position.
 */
export interface EventRows {
  readonly count: number;
  /** Returns the events in the row with this zero-based index. */
  at(rowIndex: number): EventRowRange;
  /** The index of the row that contains an event. */
  indexOf(eventIndex: number): number;
  /**
   * Returns the index of the event that is `by` selectable events after this one, or before it if
   * `by` is negative. The result may be out of range.
   */
  moveBy(eventIndex: number, by: number): number;
}

const next = (eventIndex: number, by: number) => eventIndex + by;

/** Creates rows for the event list with one row per event, up to `eventIndex`. */
export const createPlainEventRows = (eventIndex: number): EventRows => ({
  count: eventIndex,
  at: (rowIndex) => ({ first: rowIndex + 1, last: rowIndex + 1, folded: false, routine: false }),
  indexOf: (at) => at - 1,
  moveBy: next,
});

/** Creates rows for the event list with one row for each search match up to `eventIndex`. */
export function createMatchingEventRows(matches: readonly number[], eventIndex: number): EventRows {
  const count = bisectRight(matches, eventIndex);
  return {
    count,
    at(rowIndex) {
      const match = matches[rowIndex] ?? 0;
      return { first: match, last: match, folded: false, routine: false };
    },
    indexOf: (at) => Math.max(0, bisectRight(matches, at) - 1),
    moveBy(at, by) {
      const upTo = bisectRight(matches, at);
      const from = matches[upTo - 1] === at || by > 0 ? upTo - 1 : upTo;
      return matches[Math.max(0, Math.min(count - 1, from + by))] ?? at;
    },
  };
}

// Keyed by the branch's message array, which grows in place and is replaced on a fork.
const foldsByBranch = new WeakMap<object, Folds>();

/**
 * The cached grouping of events into rows, for the events scanned so far. It has each row's first
 * event, and whether the row consists of routine events such as heartbeats.
 */
interface Folds {
  readonly starts: number[];
  readonly routine: boolean[];
  scannedCount: number;
}

/**
 * Creates rows for the event list in which consecutive routine events, such as heartbeats, are
 * collapsed into one row. The group that contains the event `open` stays expanded.
 * @param minRunLength the number of consecutive routine events needed to collapse them
 * @param branch a cache key whose identity changes when the run forks
 */
export function createFoldedEventRows(
  branch: object,
  eventIndex: number,
  open: number | null,
  minRunLength: number,
  isRoutineAt: (eventIndex: number) => boolean,
): EventRows {
  const { starts, routine: routines } = getFolds(branch, eventIndex, isRoutineAt);
  const within = (at: number) => Math.max(0, bisectRight(starts, at) - 1);
  function folded(rowIndex: number): EventRowRange {
    const first = starts[rowIndex] ?? 1;
    const last = Math.min(eventIndex, (starts[rowIndex + 1] ?? Number.POSITIVE_INFINITY) - 1);
    const routine = routines[rowIndex] === true;
    return { first, last, routine, folded: routine && last - first + 1 >= minRunLength };
  }
  const all = eventIndex === 0 ? 0 : within(eventIndex) + 1;
  if (open === null) return { count: all, at: folded, indexOf: within, moveBy: next };

  const opened = within(open);
  const { first, last, routine } = folded(opened);
  const more = last - first;
  return {
    count: all + more,
    at(rowIndex) {
      if (rowIndex < opened) return folded(rowIndex);
      if (rowIndex > opened + more) return folded(rowIndex - more);
      const single = first + rowIndex - opened;
      return { first: single, last: single, routine, folded: false };
    },
    indexOf(at) {
      const rowIndex = within(at);
      if (rowIndex === opened) return opened + at - first;
      return rowIndex < opened ? rowIndex : rowIndex + more;
    },
    moveBy: next,
  };
}

function getFolds(
  branch: object,
  eventIndex: number,
  isRoutineAt: (eventIndex: number) => boolean,
): Folds {
  const folds = foldsByBranch.get(branch) ?? { starts: [], routine: [], scannedCount: 0 };
  foldsByBranch.set(branch, folds);
  for (; folds.scannedCount < eventIndex; folds.scannedCount++) {
    const routine = isRoutineAt(folds.scannedCount + 1);
    if (routine && folds.routine.at(-1) === true) continue;
    folds.starts.push(folds.scannedCount + 1);
    folds.routine.push(routine);
  }
  return folds;
}
