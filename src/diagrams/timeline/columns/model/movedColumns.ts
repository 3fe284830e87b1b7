import { type Contest, listLosers } from '../../../../narration/facts/contest';
import { getSlotHistory, type HistoryEntry } from '../../../../narration/facts/slotHistory';
import type { Column, ColumnsModel } from '../types';
import type { ColumnSource } from './columnParts';
import { getColumn } from './instanceColumns';

/** A loser moves on at once, so its next slot is among so many of the latest entries. */
const RECENT_ENTRIES = { minEntries: 20 };

/** Adds to *Ballots* the column that *Instances* has for each value that has lost the slot and tried a later one. */
export function addMovedColumns(
  source: ColumnSource,
  contest: Contest,
  model: ColumnsModel,
): ColumnsModel {
  if (contest.choices.length === 0) return model;
  const { entries } = getSlotHistory(source, RECENT_ENTRIES);
  const moves = listLosers(contest).flatMap((loser) => {
    const attempts = entries.filter((entry) => {
      const about = entry.kind === 'unfinished' ? entry.proposal : entry;
      return 'value' in about && about.value === loser && about.slot > contest.slot;
    });
    return attempts.find(({ kind }) => kind === 'decided') ?? attempts.at(-1) ?? [];
  });
  return moves.map((entry) => getMovedColumn(source, entry)).reduce(insertColumn, model);
}

function getMovedColumn(source: ColumnSource, entry: HistoryEntry): Column {
  const column = getColumn(source, entry, { ...RECENT_ENTRIES, showsMessages: true });
  const place = [{ text: `${source.terms.position} ${column.slot}`, tone: 'strong' } as const];
  return {
    ...column,
    heading: [place, ...column.heading],
    footer: column.footer ?? [{ text: source.terms.decided }],
    group: undefined,
    importance: 'kept',
  };
}

/** Puts a column among the others in the order of events, which moves the positions after it. */
function insertColumn(model: ColumnsModel, column: Column): ColumnsModel {
  const { columns, stretches, delays = [] } = model;
  const index = columns.findLastIndex(({ firstStep }) => firstStep <= column.firstStep) + 1;
  const move = (position: number): number => (position >= index ? position + 1 : position);
  return {
    ...model,
    columns: columns.toSpliced(index, 0, column),
    stretches: stretches.map((one) => ({
      ...one,
      from: move(one.from),
      to: one.to === null ? null : move(one.to),
    })),
    delays: delays.map((one) => ({ ...one, from: move(one.from), to: move(one.to) })),
  };
}
