import type { BudgetKind } from './stateSpace.ts';

/**
 * Fault limits are part of the model: each fault is counted in the state, so fewer faults mean
 * fewer states. The other limits stop or trim the search.
 */
export interface SearchLimits {
  /** BFS levels, counting the initial states as level 1. Default: unlimited. */
  readonly depth?: number;
  /** Distinct states. Default: {@link DEFAULT_MAX_STATES}. */
  readonly states?: number;
  /** Default: unlimited. */
  readonly seconds?: number;
  /** Memory for all tables. Default: {@link DEFAULT_MAX_BYTES}. */
  readonly bytes?: number;
  /** Fault limits default to 0. */
  readonly crashes?: number;
  readonly losses?: number;
  readonly duplications?: number;
  /** These default to unlimited, and are then bounded by the system itself or by `within`. */
  readonly timeouts?: number;
  readonly calls?: number;
}

export const DEFAULT_MAX_STATES = 2_000_000;
export const DEFAULT_MAX_BYTES = 256 * 1024 * 1024;

export const BUDGET_KINDS = ['crashes', 'losses', 'duplications', 'timeouts', 'calls'] as const;

/** How many steps of this kind one run may take. */
export function getBudgetLimit(limits: SearchLimits, budget: BudgetKind): number {
  const isFault = budget === 'crashes' || budget === 'losses' || budget === 'duplications';
  return limits[budget] ?? (isFault ? 0 : Number.POSITIVE_INFINITY);
}
