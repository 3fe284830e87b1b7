/* The log of a run that goes on, as the sandbox, Present and Home draw it. */

import { min } from 'd3-array';
import {
  divideIntoBands,
  getBandSlot,
  isRecovering,
} from '../../../narration/facts/divideIntoBands';
import { getRequestedAt } from '../../../narration/facts/openRound';
import type { Position } from '../../../run/history/traceQueries';
import type { LogGridModel } from '../types';
import { chooseNote, describeHoles, describeKeptDecisions } from './logNotes';
import { describeKeptEntries, describeLowestMin, explainForgetting } from './minNote';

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

/** In the order of their importance: the first hole, the caption's slots, the bands', the newest and the lowest Min. */
export function listKeptColumns(
  model: LogGridModel,
  named: readonly number[],
  ofBands: readonly number[] = [],
): readonly number[] {
  const { columnCount, firstHole, forgottenCount = 0 } = model;
  // A replica of PMMC keeps its decisions behind the line, so the line may be ahead of what is forgotten.
  const lowestMin = min(model.rows, ({ boundary }) => boundary?.column) ?? forgottenCount;
  const columns = [firstHole ?? -1, ...named, ...ofBands, columnCount - 1, lowestMin];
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
