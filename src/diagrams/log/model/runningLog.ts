/* The log of a run that goes on, as the sandbox, Present and Home draw it. */

import { min } from 'd3-array';
import { clamp } from '../../../lib/geometry';
import {
  divideIntoBands,
  getBandSlot,
  isRecovering,
} from '../../../narration/facts/divideIntoBands';
import { getRequestedAt } from '../../../narration/facts/openRound';
import type { HistorySource } from '../../../narration/facts/slotHistory';
import { comparesRequests } from '../../../run/history/slides';
import type { SlotEvent } from '../../../run/history/slotTrace';
import type { Position } from '../../../run/history/traceQueries';
import { countSlotEvents, getStanding } from '../../../run/history/traceQueries';
import { getHighestSlot } from '../../../run/snapshot/logCells';
import type { SessionState } from '../../../session/state/state';
import {
  FOLD_WIDTH,
  GAP,
  getForgottenWidth,
  type LogMeasures,
  measureLog,
  SPARE_WIDTH,
  USUAL_COLUMNS,
  USUAL_KEYS,
} from '../sizes';
import { createStoreField, getKeyWidth, limitKeys, narrowEmptyStore } from '../storeField';
import type { LogField, LogGridModel, LogShape } from '../types';
import { getLogShape, MIN_VALUE_WIDTH } from './buildLogModel';
import { chooseNote, describeHoles, describeKeptDecisions } from './logNotes';
import type { LogSource } from './logSource';
import { describeKeptEntries, describeLowestMin, explainForgetting } from './minNote';
import { followsCatchUp, needsWideTimeline } from './needsWideTimeline';

export const RUNNING_LOG_OPTIONS = {
  fields: ['done', 'applied', 'min', 'store'],
  showsChosen: true,
  showsGarbageCollection: true,
  explainsMin: 'at rest',
  notes: [
    chooseNote(
      describeHoles,
      describeKeptEntries,
      describeLowestMin,
      explainForgetting,
      describeKeptDecisions,
    ),
  ],
} as const;

/** The caption's slots, the newest, the first hole, the bands' slots and the lowest Min, in the order of their importance. */
export function listKeptColumns(
  model: LogGridModel,
  named: readonly number[],
  ofBands: readonly number[] = [],
): readonly number[] {
  const { columnCount, firstHole, forgottenCount = 0 } = model;
  // A replica of PMMC keeps its decisions behind the line, so the line may be ahead of what is forgotten.
  const lowestMin = min(model.rows, ({ boundary }) => boundary?.column) ?? forgottenCount;
  const columns = [...named, columnCount - 1, firstHole ?? -1, ...ofBands, lowestMin];
  return columns.filter((column) => column >= 0 && column < columnCount);
}

/** The timeline has room for about this many bands. */
const MAX_DRAWN_BANDS = 4;

/** The slots that the latest bands of a recovery name, newest first. */
export function listBandSlots(run: Position): readonly number[] {
  const { bands } = divideIntoBands(run);
  if (!isRecovering(run, bands)) return [];
  // Earlier rounds may be one block, which names none of them singly.
  const requestedAt = getRequestedAt(run.trace, run.eventIndex);
  return bands
    .filter(({ lastStep }) => lastStep >= requestedAt)
    .slice(-MAX_DRAWN_BANDS)
    .flatMap((band) => getBandSlot(band) ?? [])
    .reverse();
}

/** The widths in em that the timeline keeps from the log's used columns, from its empty ones, and in a recovery or contest. */
const TIMELINE_WIDTHS = { round: 36, besideEmptyColumns: 48, wide: 68 };
/** The slots that the log has in the narrowest window, in a new run, and beside a wide timeline. */
const COLUMNS = { least: 2, first: 3, needed: USUAL_COLUMNS };

/**
 * The room for the log beside the timeline. It grows with the used columns. Only a recovery, a
 * contest or the user's choice of columns takes width back, so no fault alone moves its edge.
 */
export function measureRunningLog(
  source: LogSource,
  run: HistorySource & Partial<Pick<SessionState, 'keepsSending' | 'picture'>>,
): LogMeasures {
  const { trace, eventIndex, keepsSending = false } = run;
  const used = keepsSending ? Infinity : countUsedSlots(source, run);
  const shape = getSteadyShape(getLogShape(source), used);
  // Min moves during a round, when the edge must stay, so this is Min as the latest request found it.
  const { min: requestMin } = getStanding(run, getRequestedAt(trace, eventIndex));
  // That is the highest Min, and other servers may keep one slot more.
  const forgotten = clamp(requestMin - 1 - source.labels.first, 0, used - COLUMNS.first);
  const kept = Math.max(COLUMNS.first, used - forgotten);
  const forgottenWidth = forgotten * (getForgottenWidth(shape) + GAP.compact);

  const asksForColumns = run.picture === 'instances' || run.picture === 'ballots';
  const givesWay = needsWideTimeline(run, keepsSending) || (asksForColumns && !keepsSending);
  const needed = measureNeededRoom(shape, used, givesWay);
  // Beside the columns that the user has chosen, a log that forgets needs only its latest slots.
  const isBrief = asksForColumns && forgotten > 0 && kept === COLUMNS.first;
  // While a backlog is freed, older entries leave their room to the bands of the outage.
  const backlog = Math.max(COLUMNS.first, used - (requestMin - source.labels.first));
  const width = followsCatchUp(run)
    ? measureLog(shape, backlog, 'compact').minWidth
    : measureLog(shape, kept, 'compact').minWidth + forgottenWidth;
  return {
    ...needed,
    minWidth: isBrief ? needed.compactWidth : needed.minWidth,
    width,
    timelineWidth: givesWay ? TIMELINE_WIDTHS.wide : getRoutineTimelineWidth(source, used),
  };
}

/** A log that gives way keeps no room for empty columns, and little for an empty store. */
function measureNeededRoom(
  shape: LogShape,
  used: number,
  givesWay: boolean,
): LogMeasures & { readonly compactWidth: number } {
  const fields = givesWay ? shape.fields.map(narrowEmptyStore) : shape.fields;
  const measure = (count: number): LogMeasures =>
    measureLog({ ...shape, fields }, count, 'compact');
  const leastCount = givesWay ? Math.min(used, COLUMNS.least) : COLUMNS.least;
  // In the narrowest log, a fold takes the place of the empty column.
  const foldRoom = used > COLUMNS.least ? FOLD_WIDTH - SPARE_WIDTH : 0;
  return {
    ...measure(clamp(used, leastCount, COLUMNS.needed)),
    compactWidth: measure(leastCount).minWidth,
    foldRoom,
  };
}

function getRoutineTimelineWidth({ scenario }: LogSource, used: number): number {
  if (used >= COLUMNS.first) return TIMELINE_WIDTHS.round;
  // A script may draw its whole run, and invites no proposals into empty columns.
  return scenario.script.length > 0 ? TIMELINE_WIDTHS.wide : TIMELINE_WIDTHS.besideEmptyColumns;
}

/** Values come and go in a log that has filled its columns, so its room is measured for short ones. */
function getSteadyShape(shape: LogShape, usedCount: number): LogShape {
  if (usedCount > COLUMNS.needed)
    return { ...shape, valueWidth: MIN_VALUE_WIDTH, fields: shape.fields.map(withUsualValues) };
  return { ...shape, fields: shape.fields.map((field) => limitKeys(field, USUAL_KEYS)) };
}

function withUsualValues(field: LogField): LogField {
  const { role, subcolumns = [], hasMoreKeys } = field;
  if (role !== 'store') return field;
  const keys = subcolumns.map((key) => ({ ...key, width: getKeyWidth([]) }));
  return limitKeys({ ...field, ...createStoreField(keys, hasMoreKeys) }, USUAL_KEYS);
}

/** The latest request counts before it has a slot, so that the log keeps its width during the round. */
function countUsedSlots(
  { snapshot, scenario, labels }: LogSource,
  { trace, eventIndex }: HistorySource,
): number {
  const touchedCount = getHighestSlot(snapshot) - labels.first + 1;
  // With a bug, a request may be answered without ever getting a slot.
  if (comparesRequests(scenario)) return Math.max(1, touchedCount);
  const count = countSlotEvents(trace.slotEvents, getRequestedAt(trace, eventIndex));
  const { decidedCount } = (trace.slotEvents[count - 1] as SlotEvent).after;
  return Math.max(decidedCount + 1, touchedCount);
}
