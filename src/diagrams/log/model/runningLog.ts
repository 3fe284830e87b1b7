/* The log of a run that goes on, as the sandbox, Present and Home draw it. */

import { min } from 'd3-array';
import { getRequestedAt } from '../../../narration/facts/openRound';
import type { HistorySource } from '../../../narration/facts/slotHistory';
import type { SlotEvent } from '../../../run/history/slotTrace';
import { countSlotEvents, listBetween, sliceBetween } from '../../../run/history/traceQueries';
import { getHighestSlot } from '../../../run/snapshot/logCells';
import type { SessionState } from '../../../session/state/state';
import { divideIntoBands, isRecovering } from '../../timeline/bands/model/divideIntoBands';
import { USUAL_COLUMNS, USUAL_KEYS } from '../layout/layout';
import { FOLD_WIDTH, type LogMeasures, measureLog, SPARE_WIDTH } from '../layout/sizes';
import { createStoreField, getKeyWidth, limitKeys } from '../layout/storeField';
import type { LogField, LogGridModel, LogShape } from '../types';
import { getLogShape } from './buildLogModel';
import { chooseNote, describeHoles, describeKeptDecisions } from './logNotes';
import type { LogSource } from './logSource';
import { describeKeptEntries, describeLowestMin, introduceMin } from './minNote';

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
      introduceMin,
      describeKeptDecisions,
    ),
  ],
} as const;

/** The caption's slots, the newest, the first hole and the lowest Min, in the order of their importance. */
export function listKeptColumns(model: LogGridModel, named: readonly number[]): readonly number[] {
  const { columnCount, firstHole, forgottenCount = 0 } = model;
  // A replica of PMMC keeps its decisions behind the line, so the line may be ahead of what is forgotten.
  const lowestMin = min(model.rows, ({ boundary }) => boundary?.column) ?? forgottenCount;
  const columns = [...named, columnCount - 1, firstHole ?? -1, lowestMin];
  return columns.filter((column) => column >= 0 && column < columnCount);
}

/** The widths in em that the timeline keeps before the log gets more than it needs. */
const TIMELINE_WIDTHS = { round: 43, wide: 64 };

/** Bounds the work for a request that never ends. */
const MAX_ATTEMPTS = 100;
/** The slots that the log has in the narrowest window, in a new run, and beside a wide timeline. */
const COLUMNS = { least: 2, first: 3, needed: USUAL_COLUMNS };

/**
 * The room for the log beside the timeline. Once it has outgrown its first columns, it takes what
 * one round leaves. It gives way only to the bands of a recovery, or to the user's choice
 * of columns, so no fault alone moves its edge.
 */
export function measureRunningLog(
  source: LogSource,
  run: HistorySource & Partial<Pick<SessionState, 'keepsSending' | 'picture'>>,
): LogMeasures {
  const whole = getLogShape(source);
  const shape = { ...whole, fields: whole.fields.map((field) => limitKeys(field, USUAL_KEYS)) };
  const measure = (count: number): LogMeasures => measureLog(shape, count, 'compact');
  const used = run.keepsSending ? Infinity : countUsedSlots(source, run);
  const isLong = used > COLUMNS.first;
  const asksForColumns = run.picture === 'instances' || run.picture === 'ballots';
  const needsColumns = asksForColumns || hasRivalRounds(run);
  const { bands } = divideIntoBands(run);
  const givesWay = isRecovering(run, bands) || (needsColumns && !run.keepsSending);
  const hasEmptyColumns = used < COLUMNS.first;
  // In the narrowest log, a fold takes the place of the empty column.
  const foldRoom = used > COLUMNS.least ? FOLD_WIDTH - SPARE_WIDTH : 0;
  const needed =
    used > COLUMNS.needed ? measureFullLog(whole) : measure(Math.max(used, COLUMNS.least));
  return {
    ...needed,
    compactWidth: measure(COLUMNS.least).minWidth + foldRoom,
    width: isLong ? Infinity : measure(COLUMNS.first).minWidth,
    timelineWidth: givesWay || hasEmptyColumns ? TIMELINE_WIDTHS.wide : TIMELINE_WIDTHS.round,
  };
}

/** Whether the latest request overlaps another, or the round of another server or slot. In a workload that is so all the time. */
function hasRivalRounds({ trace, eventIndex, snapshot }: HistorySource): boolean {
  const [request] = listBetween(trace.requests, 0, eventIndex, 1);
  if (!request || request.isInWorkload) return false;
  const waiting = snapshot.world.clerks.filter(({ state }) => state?.context.operation);
  if (waiting.length > 1) return true;
  const rounds = sliceBetween(
    trace.attempts,
    ({ startedAt }) => startedAt,
    request.eventIndex,
    eventIndex,
    MAX_ATTEMPTS,
  ).filter(({ slot }) => slot !== null);
  return new Set(rounds.map(({ server, slot }) => `${server} ${slot}`)).size > 1;
}

/** Values come and go in a log that has filled its columns, so its room is measured for short ones. */
function measureFullLog(shape: LogShape): LogMeasures {
  const usual = { ...shape, valueWidth: 0, fields: shape.fields.map(withUsualValues) };
  return measureLog(usual, COLUMNS.needed, 'compact');
}

function withUsualValues(field: LogField): LogField {
  const { role, subcolumns = [], hasMoreKeys } = field;
  if (role !== 'store') return field;
  const keys = subcolumns.map((key) => ({ ...key, width: getKeyWidth([]) }));
  return limitKeys({ ...field, ...createStoreField(keys, hasMoreKeys) }, USUAL_KEYS);
}

/** The latest request counts before it has a slot, so that the log keeps its width during the round. */
function countUsedSlots(
  { snapshot, labels }: LogSource,
  { trace, eventIndex }: HistorySource,
): number {
  const count = countSlotEvents(trace.slotEvents, getRequestedAt(trace, eventIndex));
  const { decidedCount } = (trace.slotEvents[count - 1] as SlotEvent).after;
  return Math.max(decidedCount + 1, getHighestSlot(snapshot) - labels.first + 1);
}
