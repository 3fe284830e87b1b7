import { binarySearchFirst } from '../../lib/binarySearch';
import { createAppendOnlyFilter } from '../../session/selectors/appendOnlyIndex';
import type { TraceMark } from '../../session/selectors/runTrace';
import type { TimeWindow } from './traceQueries';

/** A mark that may stand for a range of slots decided in one event. */
export interface LaneMark {
  readonly mark: TraceMark;
  /** The last slot of the range. */
  readonly last: number | null;
}

/** Above this many visible marks, only changes of a server's status or leadership are shown. */
const MAX_VISIBLE_MARKS = 240;

const STATUS_CHANGE_KINDS = new Set<TraceMark['kind']>([
  'crash',
  'restart',
  'pause',
  'resume',
  'lead',
  'stepDown',
]);

const getStatusChanges = createAppendOnlyFilter(({ kind }: TraceMark) =>
  STATUS_CHANGE_KINDS.has(kind),
);

/** Only marks up to `eventIndex` are included. */
export function getLaneMarksInWindow(
  marks: readonly TraceMark[],
  eventIndex: number,
  { from, to }: TimeWindow,
): LaneMark[] {
  const markAt = (i: number) => marks[i] as TraceMark;
  const first = binarySearchFirst(marks.length, (i) => markAt(i).at >= from);
  const last = binarySearchFirst(
    marks.length,
    (i) => markAt(i).at > to || markAt(i).eventIndex > eventIndex,
  );
  if (last - first <= MAX_VISIBLE_MARKS)
    return mergeConsecutive(marks.slice(first, Math.max(first, last)));
  return mergeConsecutive(
    getStatusChanges(marks).filter(
      (one) => one.at >= from && one.at <= to && one.eventIndex <= eventIndex,
    ),
  );
}

/** Merges the consecutive slots that one server decided in one event into one mark. */
function mergeConsecutive(marks: readonly TraceMark[]): LaneMark[] {
  const groups: { mark: TraceMark; last: number | null }[] = [];
  for (const mark of marks) {
    const before = groups[groups.length - 1];
    if (before && continuesRange(before, mark)) before.last = mark.seq;
    else groups.push({ mark, last: mark.seq });
  }
  return groups;
}

function continuesRange({ mark: first, last }: LaneMark, mark: TraceMark): boolean {
  return (
    mark.kind === 'decide' &&
    first.kind === 'decide' &&
    first.eventIndex === mark.eventIndex &&
    last !== null &&
    mark.seq === last + 1
  );
}
