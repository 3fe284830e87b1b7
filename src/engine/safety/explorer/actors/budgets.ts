import { partFingerprint } from '../fingerprint.ts';
import { BUDGET_KINDS, getBudgetLimit, type SearchLimits } from '../limits.ts';
import type { BudgetKind, Fingerprint } from '../stateSpace.ts';

/**
 * The layout of the counters that each encoded state (row) has for the limited kinds of step, such
 * as crashes. Unlimited and forbidden kinds have no counter.
 */
export interface BudgetCounters {
  /** The number of counters in each encoded state. */
  readonly slots: number;
  /**
   * Returns the index of the counter for a kind of step, or {@link BUDGET_UNLIMITED} or {@link
   * BUDGET_FORBIDDEN} if that kind has no counter.
   */
  slotOf(budget: BudgetKind): number;
  max(slot: number): number;
  /**
   * Returns what the counter at index `slot` contributes to a state's fingerprint when its value is
   * `count`.
   */
  part(slot: number, count: number): Fingerprint;
}

export const BUDGET_UNLIMITED = -1;
export const BUDGET_FORBIDDEN = -2;

export function createBudgetCounters(limits: SearchLimits): BudgetCounters {
  const counted = BUDGET_KINDS.filter((budget) => isCounted(getBudgetLimit(limits, budget)));
  const parts: Fingerprint[][] = counted.map(() => []);
  const slots = new Map(BUDGET_KINDS.map((budget) => [budget, slotFor(budget)]));

  function slotFor(budget: BudgetKind): number {
    const max = getBudgetLimit(limits, budget);
    if (isCounted(max)) return counted.indexOf(budget);
    return max > 0 ? BUDGET_UNLIMITED : BUDGET_FORBIDDEN;
  }

  return {
    slots: counted.length,
    slotOf: (budget) => slots.get(budget) as number,
    max: (slot) => getBudgetLimit(limits, counted[slot] as BudgetKind),
    part(slot, count) {
      const its = parts[slot] as Fingerprint[];
      its[count] ??= partFingerprint(counted[slot] as BudgetKind, String(count));
      return its[count];
    },
  };
}

function isCounted(max: number): boolean {
  return max > 0 && max !== Number.POSITIVE_INFINITY;
}
