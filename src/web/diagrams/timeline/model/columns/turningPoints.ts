/*
 * A fault, a repair or an election is a turning point: a reader takes everything to its left as
 * having happened before it. A column whose messages were in flight at one is therefore cut there:
 *
 *          instance 0 X     partition     arrives X
 *   S1   ▸ accepted             |
 *   S2     late                 |         accepted
 *
 * The sender's own crash is the exception, since it makes no difference to a message that has left.
 */

import { bisectLeft, bisectRight, groups, max, min, range, sort } from 'd3-array';
import type { TracedMessage } from '#engine/history/runTrace';
import type { SlotEvent } from '#engine/history/slotTrace';
import { listBetween } from '#engine/history/traceQueries';
import type { RunSource } from '#engine/narration/facts/recentEvents';
import { listMessagesSentAt } from '#engine/narration/facts/traceSelections';
import { isRoutineMessage } from '#protocols/registry/presenters';
import type { Address } from '#simulator/address';
import type { Column, ColumnMark } from '../../types/columns.ts';

const TURNING_POINTS: readonly SlotEvent['kind'][] = [
  'crash',
  'restart',
  'pause',
  'resume',
  'network',
  'lead',
];

export const isTurningPoint = ({ kind }: SlotEvent): boolean => TURNING_POINTS.includes(kind);

/**
 * Whether a fault, a repair or an election happened after the event `after` and no later than the
 * event `until`.
 */
export const hasTurningPoint = ({ trace }: RunSource, after: number, until: number): boolean =>
  listBetween(trace.slotEvents, after + 1, until).some(isTurningPoint);

interface Passage {
  readonly from: Address;
  readonly to: Address;
  readonly sentAt: number;
  readonly arrivedAt: number;
}

/**
 * Whether a message can be drawn as arriving in the column in which it was sent, although its
 * sender crashed while it was in flight. This requires that the crash was the only fault, repair or
 * election in that time, and that the receiver sent and received only routine messages such as
 * heartbeats.
 */
export function outlivesSender(source: RunSource, passage: Passage): boolean {
  const { from, to, sentAt, arrivedAt } = passage;
  const events = listBetween(source.trace.slotEvents, sentAt + 1, arrivedAt - 1);
  const [point, ...others] = events.filter(isTurningPoint);
  const isOnlySendersCrash =
    point?.kind === 'crash' && point.server === from && others.length === 0;
  if (!isOnlySendersCrash) return false;
  return !range(sentAt + 1, arrivedAt).some((step) => isActiveAt(source, to, step));
}

/**
 * Whether a server sends or receives a message at this step, not counting routine ones such as
 * heartbeats.
 */
function isActiveAt({ trace, records }: RunSource, server: Address, step: number): boolean {
  const event = records.eventAt(step);
  const received = event?.type === 'deliver' ? trace.messages[event.wire - 1] : undefined;
  const matters = ({ message }: TracedMessage): boolean => !isRoutineMessage(message);
  if (received?.to === server && matters(received)) return true;
  return listMessagesSentAt(trace, step).some((sent) => sent.from === server && matters(sent));
}

export interface TimedMark {
  readonly mark: ColumnMark;
  readonly step: number;
  /**
   * The placeholder, such as "late", that is drawn in the broadcast's first column if `mark` moves
   * to a later column.
   */
  readonly standIn: Omit<ColumnMark, 'lane'>;
}

export type ColumnPiece = Pick<Column, 'firstStep' | 'lastStep' | 'marks'>;

/**
 * Splits a broadcast's responses into pieces, one for each column, so that no piece spans a fault,
 * a repair or an election. The first piece is the column in which the broadcast was sent.
 */
export function cutAtTurningPoints(
  source: RunSource,
  sender: Address,
  sentAt: number,
  marks: readonly TimedMark[],
): readonly [ColumnPiece, ...ColumnPiece[]] {
  const lastStep = max(marks, ({ step }) => step) ?? sentAt;
  const points = listBetween(source.trace.slotEvents, sentAt + 1, lastStep)
    .filter(isTurningPoint)
    .map(({ eventIndex }) => eventIndex);
  // The promise that wins an election arrives in the election's own step, and is drawn before it.
  const countPassed = ({ step }: TimedMark): number => bisectLeft(points, step);
  const isInTime = (one: TimedMark): boolean =>
    countPassed(one) === 0 ||
    outlivesSender(source, { from: sender, to: one.mark.lane, sentAt, arrivedAt: one.step });
  const first: ColumnPiece = {
    firstStep: sentAt,
    lastStep: max(marks.filter(isInTime), ({ step }) => step) ?? sentAt,
    marks: marks.map((one) => (isInTime(one) ? one.mark : { ...one.standIn, lane: one.mark.lane })),
  };
  const late = sort(marks, ({ step }) => step).filter((one) => !isInTime(one));
  const later = groups(late, countPassed).map(([, arrivals]) => ({
    firstStep: min(arrivals, ({ step }) => step) as number,
    lastStep: max(arrivals, ({ step }) => step) as number,
    marks: arrivals.map(({ mark }) => mark),
  }));
  return [first, ...later];
}

interface OrderedColumns {
  readonly columns: readonly Column[];
  /** Converts a position among the history's entries to a position among the reordered columns. */
  movePosition(position: number): number;
}

/**
 * Reorders columns so that each is on the correct side of every fault, repair and election. This is
 * needed because the history lists a proposal only once it has clearly failed, which may be several
 * such events after it was made.
 * @param entryColumns the columns of each history entry
 */
export function orderAroundTurningPoints(
  entryColumns: readonly (readonly Column[])[],
): OrderedColumns {
  const all = entryColumns.flat();
  const points = all.filter((column) => column.isTurningPoint).map(({ firstStep }) => firstStep);
  const columns: Column[] = [];
  const misplaced: Column[] = [];
  let passed = 0;
  const lastInPlace = entryColumns.map((own) => {
    for (const column of own) {
      if (column.isTurningPoint) passed++;
      const isInPlace = column.isTurningPoint || bisectRight(points, column.firstStep) === passed;
      (isInPlace ? columns : misplaced).push(column);
    }
    return columns.at(-1);
  });
  for (const column of misplaced) {
    const previous = columns.findLastIndex(({ firstStep }) => firstStep <= column.firstStep);
    columns.splice(previous + 1, 0, column);
  }
  const indexes = new Map(columns.map((column, index) => [column, index]));
  function movePosition(position: number): number {
    const entry = Math.floor(position);
    const column = lastInPlace[entry];
    const index = column ? (indexes.get(column) as number) : -1;
    return index + position - entry;
  }
  return { columns, movePosition };
}
