/*
 * Merges the timeline columns of a server's long catch-up into one. In a busy cluster, new slots
 * are decided while the server catches up, and their columns would otherwise split the catch-up
 * into pieces.
 */

import { bisectRight } from 'd3-array';
import type { Address } from '#simulator/address';
import type { RunTrace } from '../../../history/runTrace.ts';
import type { DecisionEvent } from '../../../history/slotTrace.ts';
import { findLagOf, isLongCatchUp } from './catchUps.ts';
import type { CatchUpEntry, HistoryEntry, SlotHistory } from './slotHistory.ts';

export const isInLongCatchUp = (trace: RunTrace, decision: DecisionEvent): boolean =>
  isLongCatchUp(findLagOf(trace, decision)?.missed.length ?? 0);

/**
 * Returns the server that is catching up in this timeline column. A column that belongs to a long
 * catch-up has only one such server.
 */
const getLearner = ({ decisions }: CatchUpEntry): Address => (decisions[0] as DecisionEvent).server;

/**
 * Merges the history entries (timeline columns) of each long catch-up into one entry, placed where
 * the catch-up ends. If the server also learns new slots in that period, those decisions move into
 * the merged entry too, so that its row of the timeline stays in chronological order.
 */
export function joinLongCatchUps(history: SlotHistory, trace: RunTrace): SlotHistory {
  const { entries } = history;
  const groups = groupPieces(entries, trace).filter((pieces) => pieces.length > 1);
  if (groups.length === 0) return history;
  const joined: (HistoryEntry | null)[] = [...entries];
  for (const pieces of groups) {
    const first = pieces[0] as CatchUpEntry;
    const learner = getLearner(first);
    const end = entries.indexOf(pieces.at(-1) as CatchUpEntry);
    const decisions: DecisionEvent[] = [];
    for (let index = entries.indexOf(first); index <= end; index++) {
      const entry = joined[index];
      if (!entry || !('decisions' in entry)) continue;
      const others = entry.decisions.filter(({ server }) => server !== learner);
      decisions.push(...entry.decisions.filter(({ server }) => server === learner));
      joined[index] = others.length > 0 ? { ...entry, decisions: others } : null;
    }
    joined[end] = { ...first, decisions, lostValue: undefined };
  }

  const kept = joined.flatMap((entry, index) => (entry ? index : []));
  const changes = history.changes.map(({ position, after }) => ({
    position: movePosition(position, kept),
    after,
  }));
  return { ...history, entries: joined.filter((entry) => entry !== null), changes };
}

/**
 * Converts an index into a list of history entries to the new index after entries have been
 * removed. `kept` lists the old indexes that remain. A position that is not in `kept` ends up
 * halfway between its neighbors.
 */
function movePosition(position: number, kept: readonly number[]): number {
  if (position < 0) return position;
  return kept.includes(position) ? kept.indexOf(position) : bisectRight(kept, position) - 0.5;
}

/**
 * Groups the history entries (timeline columns) that are pieces of the same server's catch-up on
 * many slots. A fault or an election ends a group.
 */
function groupPieces(entries: readonly HistoryEntry[], trace: RunTrace): readonly CatchUpEntry[][] {
  const groups: CatchUpEntry[][] = [];
  const open = new Map<Address, CatchUpEntry[]>();
  for (const entry of entries) {
    if (entry.kind === 'status') open.clear();
    // This entry exists to show the slot's first decision, so that decision cannot be moved out of
    // it.
    if (entry.kind === 'decided') open.delete((entry.decisions[0] as DecisionEvent).server);
    if (entry.kind !== 'catchUp') continue;
    if (!entry.decisions.some((one) => isInLongCatchUp(trace, one))) continue;
    const pieces = open.get(getLearner(entry));
    if (pieces) {
      pieces.push(entry);
      continue;
    }
    const begun = [entry];
    groups.push(begun);
    open.set(getLearner(entry), begun);
  }
  return groups;
}
