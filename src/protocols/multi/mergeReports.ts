import { getAt, lastKey } from '#lib/intMap';
import { type Ballot, compareBallots } from '../shared/ballot.ts';
import { NO_OP, type Value } from '../shared/value.ts';
import type { Vote } from '../shared/vote.ts';
import type { PromiseReport } from './leaderTypes.ts';
import type { LearnerContext, LogEntry } from './learnerRules.ts';

/** A slot in which a new leader must propose. */
export interface OpenSlot extends LogEntry {
  /** The ballot of the highest reported vote; null for a gap, which gets a no-op. */
  readonly reported: Ballot | null;
}

export interface MergedReports {
  /** The entries that a promise reported as decided, but that the new leader did not know yet. */
  readonly known: readonly LogEntry[];
  readonly open: readonly OpenSlot[];
  /** The last slot with any vote or decision. */
  readonly last: number;
}

/** The decisions a new leader makes when merging its phase 1 reports. Bugs override them. */
export interface MergeRules {
  firstSlotToMerge(reports: readonly PromiseReport[], log: LearnerContext): number;
  /** Returns the slot's value if any promise reports it as decided. */
  chosenIn(reports: readonly PromiseReport[], slot: number): Value | undefined;
  /** The vote whose value must be proposed; null if the leader is free to choose. */
  voteToKeep(reports: readonly PromiseReport[], slot: number): Vote | null;
  /** Whether to also propose in slots below the last that have no vote. */
  fillsGaps: boolean;
  /** The value proposed in gaps. */
  filler: Value;
}

export const MERGE_RULES: MergeRules = {
  // Skips slots that every server has executed: if they are missing, they were garbage-collected,
  // not empty.
  firstSlotToMerge: (reports, { executed }) =>
    1 + Math.max(executed, ...reports.map(({ cleared }) => cleared)),
  chosenIn,
  voteToKeep: highestVote,
  fillsGaps: true,
  // A command that comes from no client and changes nothing.
  filler: NO_OP,
};

/**
 * Merges a majority's promises to find what a new leader must do in each slot that it has not
 * executed (PMMC 2.4, pmax). The leader learns a reported decision, or else proposes the value of
 * the highest vote, or else fills the gap with a no-op.
 */
export function mergeReports(
  reports: readonly PromiseReport[],
  log: LearnerContext,
  rules: MergeRules = MERGE_RULES,
): MergedReports {
  const first = rules.firstSlotToMerge(reports, log);
  const last = Math.max(
    first - 1,
    lastKey(log.decided),
    ...reports.flatMap(({ accepted, decided }) => [lastKey(accepted), lastKey(decided)]),
  );
  const known: LogEntry[] = [];
  const open: OpenSlot[] = [];
  for (let slot = first; slot <= last; slot++) {
    if (getAt(log.decided, slot) !== undefined) continue;
    const chosen = rules.chosenIn(reports, slot);
    const vote = rules.voteToKeep(reports, slot);
    if (chosen !== undefined) known.push({ slot, value: chosen });
    else if (vote) open.push({ slot, value: vote.value, reported: vote.ballot });
    else if (rules.fillsGaps) open.push({ slot, value: rules.filler, reported: null });
  }
  return { known, open, last };
}

function chosenIn(reports: readonly PromiseReport[], slot: number): Value | undefined {
  for (const { decided } of reports) {
    const value = getAt(decided, slot);
    if (value !== undefined) return value;
  }
  return undefined;
}

function highestVote(reports: readonly PromiseReport[], slot: number): Vote | null {
  return reports.reduce<Vote | null>((best, { accepted }) => {
    const vote = getAt(accepted, slot);
    return vote && compareBallots(vote.ballot, best?.ballot ?? null) > 0 ? vote : best;
  }, null);
}
