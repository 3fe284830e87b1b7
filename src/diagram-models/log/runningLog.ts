/* The log of a run that goes on, as the sandbox, Present and Home draw it. */

import { clamp } from '../../lib/geometry';
import { getProtocol } from '../../protocols/registry';
import { getRequestedAt } from '../../session/facts/openRound';
import type { PictureName } from '../../session/facts/pictures';
import type { HistorySource } from '../../session/facts/slotHistory';
import { countSlotEvents, type SlotEvent } from '../../session/history/slotTrace';
import { getHighestSlot } from '../../session/snapshot/logCells';
import { USUAL_KEYS } from '../../ui/diagrams/log/layout';
import type { LogGridModel } from '../../ui/diagrams/log/model';
import { FOLD_WIDTH, GAP, type LogMeasures, measureLog } from '../../ui/diagrams/log/sizes';
import { limitKeys } from '../../ui/diagrams/log/storeField';
import { countNotableEntries } from '../columns/routineColumns';
import { getLogShape } from './buildLogModel';
import { describeHoles, describeKeptDecisions } from './logNotes';
import type { LogSource } from './logSource';
import { getMinNotes } from './minNote';

export const RUNNING_LOG_OPTIONS = {
  fields: ['done', 'applied', 'min', 'store'],
  showsChosen: true,
  showsGarbageCollection: true,
  explainsMin: 'at rest',
  notes: [describeHoles, getMinNotes, describeKeptDecisions],
} as const;

/** The caption's slot, the newest, the first hole and the lowest Min, in the order of their importance. */
export function listKeptColumns(model: LogGridModel, focusColumn: number): readonly number[] {
  const { columnCount, firstHole, forgottenCount = 0 } = model;
  const columns = [focusColumn, columnCount - 1, firstHole ?? -1, forgottenCount];
  return columns.filter((column) => column >= 0 && column < columnCount);
}

/** The widths in em that the timeline keeps before the log gets more than it needs. */
const TIMELINE_WIDTHS = { round: 43, roundWithElection: 47, wideRound: 64, columns: 56 };
/** The slots that the log needs beside a round, and beside columns. */
const NEEDED_COLUMNS = { round: 6, columns: 4 };
/** The slots that it keeps in a narrow window. */
const LEAST_COLUMNS = { round: 3, columns: 2 };

/** A new run is about its round, and its log has room for so many slots. */
const FIRST_COLUMNS = 3;

/** What a run asks of the width that the timeline and the log share. */
interface Demand {
  /** The slots in use, and those of them that are not forgotten. */
  readonly used: number;
  readonly kept: number;
  /** About how many columns stand beside the round. */
  readonly notable: number;
  /** Whether there has been a fault or a repair since the latest request. */
  readonly isDisturbed: boolean;
}

/** A cluster that is kept busy has no columns beside its round, and its log's edge must not move with each fault. */
const BUSY_DEMAND: Demand = { used: Infinity, kept: Infinity, notable: 0, isDisturbed: false };

/** The room for the log beside the timeline. Without faults it widens once, at the second request. */
export function measureRunningLog(
  source: LogSource,
  run: HistorySource & { readonly keepsSending?: boolean },
  picture: PictureName,
  isDetailed = false,
): LogMeasures {
  const whole = getLogShape(source);
  const shape = { ...whole, fields: whole.fields.map((field) => limitKeys(field, USUAL_KEYS)) };
  const demand = run.keepsSending ? BUSY_DEMAND : findDemand(source, run);
  const { used, kept, isDisturbed } = demand;
  const measure = (maxColumns: number): LogMeasures =>
    measureLog(shape, clamp(used, LEAST_COLUMNS.columns, maxColumns), 'compact');
  const notable = picture === 'messages' ? demand.notable : Infinity;
  const neighbour = notable > 1 ? 'columns' : 'round';
  const needed = measure(NEEDED_COLUMNS[neighbour]);
  const takesSpareRoom = notable === 0 && !isDisturbed && used > 1;
  const wantedColumns = clamp(used, FIRST_COLUMNS, NEEDED_COLUMNS.round);
  const { hasLeader } = getProtocol(source.snapshot.protocol);
  const routineWidth = TIMELINE_WIDTHS[hasLeader ? 'roundWithElection' : 'round'];
  const roundWidth = takesSpareRoom ? routineWidth : TIMELINE_WIDTHS.wideRound;
  // A log of one slot gives up its empty columns before any of the timeline's is folded.
  const columnsWidth = used > 1 ? TIMELINE_WIDTHS.columns : TIMELINE_WIDTHS.wideRound;
  // The low lanes of Details need width for the round's labels, and its log scrolls.
  const leastColumns = LEAST_COLUMNS[isDetailed ? 'columns' : neighbour];
  const foldRoom = kept > LEAST_COLUMNS[neighbour] ? FOLD_WIDTH + GAP.compact : 0;
  return {
    ...needed,
    compactWidth: measure(leastColumns).minWidth + foldRoom,
    width: takesSpareRoom ? Infinity : measureLog(shape, wantedColumns, 'compact').minWidth,
    timelineWidth: picture === 'messages' ? roundWidth : columnsWidth,
  };
}

/** The latest request counts before it has a slot, so that the log keeps its width during the round. */
function findDemand({ snapshot, labels }: LogSource, run: HistorySource): Demand {
  const { trace, eventIndex } = run;
  const requestedAt = getRequestedAt(trace, eventIndex);
  const count = countSlotEvents(trace.slotEvents, requestedAt);
  const { decidedCount, min } = (trace.slotEvents[count - 1] as SlotEvent).after;
  const used = Math.max(decidedCount + 1, getHighestSlot(snapshot) - labels.first + 1);
  return {
    used,
    kept: used - (min - labels.first),
    notable: countNotableEntries(run),
    isDisturbed: trace.actions.some((at) => at > requestedAt && at <= eventIndex),
  };
}
