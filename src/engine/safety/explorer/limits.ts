import type { BudgetKind } from './stateSpace.ts';

/**
 * The limits of a model-checking search. The fault limits are part of the model: each fault is
 * counted in the state, so fewer faults mean fewer states. The other limits stop or trim the
 * search.
 */
export interface SearchLimits {
  /**
   * The maximum number of BFS levels, counting the initial states as level 1. Default: unlimited.
   */
  readonly depth?: number;
  /** The maximum number of distinct states. Default: {@link DEFAULT_MAX_STATES}. */
  readonly states?: number;
  /** The maximum duration of the search. Default: unlimited. */
  readonly seconds?: number;
  /** The maximum memory for all of the search's tables. Default: {@link DEFAULT_MAX_BYTES}. */
  readonly bytes?: number;
  /** The maximum number of crashes in one run. This, `losses` and `duplications` default to 0. */
  readonly crashes?: number;
  readonly losses?: number;
  readonly duplications?: number;
  /**
   * The maximum number of timeouts in one run. This and `calls` default to unlimited, and are then
   * bounded only by the system itself or by its `within` function.
   */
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
