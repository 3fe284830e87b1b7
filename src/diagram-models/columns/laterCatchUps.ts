/* The columns stand left of a round's arrows, so what happens after it began cannot be one of them. */

import type { SlotEvent } from '../../session/history/slotTrace';
import { microsToMs } from '../../sim/time';
import type { Column, ColumnsModel } from '../../ui/diagrams/columns/model';
import type { TimelineNote } from '../../ui/diagrams/timeline/model';
import type { ColumnSource } from './columnParts';
import { buildInstanceColumns, type InstanceOptions } from './instanceColumns';

interface RoundHistory {
  readonly columns: ColumnsModel;
  /** The catch-ups that came after the round began, on their servers' lanes. */
  readonly notes: readonly TimelineNote[];
}

/** The rest of the run beside a round's arrows, in the order in which it happened. */
export function buildRoundHistory(source: ColumnSource, options: InstanceOptions): RoundHistory {
  const { arrowsFrom = Infinity } = options;
  const all = buildInstanceColumns(source, options);
  const later = all.columns.filter((one) => isPlainCatchUp(one) && one.firstStep > arrowsFrom);
  if (later.length === 0) return { columns: all, notes: [] };
  const isLeftOut = (event: SlotEvent): boolean =>
    options.isLeftOut?.(event) === true || later.some((column) => isPartOf(column, event));
  return {
    columns: buildInstanceColumns(source, { ...options, isLeftOut }),
    notes: later.flatMap((column) => toNotes(source, column)),
  };
}

/** One in which the server proposes has more to say than a note has room for. */
const isPlainCatchUp = ({ key, proposer }: Column): boolean =>
  key.startsWith('catch-up') && proposer === undefined;

function isPartOf({ firstStep, lastStep, marks }: Column, event: SlotEvent): boolean {
  const isMeanwhile = event.eventIndex >= firstStep && event.eventIndex <= lastStep;
  if (event.kind !== 'decision' || event.isFirst || !isMeanwhile) return false;
  return marks.some(({ lane }) => lane === event.server);
}

function toNotes(
  { records }: ColumnSource,
  { firstStep, heading, marks }: Column,
): readonly TimelineNote[] {
  return marks.map(({ lane, label = [] }) => ({
    lane,
    at: { step: firstStep, time: microsToMs(records.eventAt(firstStep)?.at ?? 0) },
    lines: [[{ text: 'catches up on' }, ...label, ...heading.slice(1).flat()]],
    kinds: ['decision'],
    importance: 'essential',
  }));
}
