import type { HistoryOperation, LinearizationPoint } from '#protocols/api/callHistory';
import { getClientOrder, NO_OPERATION } from './clientOrder.ts';
import { explainViolation, type ViolationExplanation } from './explain.ts';
import { mergeOrders, type OrderConstraint } from './mergeOrders.ts';
import { dropUnneededPending, getLinearizationPoints } from './order.ts';
import { createSearchProblem, type IndexedOperation } from './problem.ts';
import { type ExhaustedResource, findLinearization, type LinearizationLimits } from './search.ts';

/**
 * A history is linearizable if some total order of its calls explains every result and respects
 * real time. Keys are registers with put, append, compare-and-swap and get, as specified in
 * `model.ts`.
 *
 * Sources: Herlihy and Wing, Linearizability (1990), for the definition and per-key checking; Wing
 * and Gong, Testing and verifying concurrent objects (1993), for the search; Lowe, Testing for
 * linearizability (2017), for the cache. The result's shape follows anishathalye/porcupine. Read
 * `model.ts` first, then `search.ts`.
 */
export type LinearizabilityResult =
  /**
   * The history is linearizable. `order` lists every completed operation, and the pending
   * operations that must have taken effect.
   */
  | { readonly verdict: 'linearizable'; readonly order: readonly LinearizationPoint[] }
  | ({ readonly verdict: 'not linearizable'; readonly key: string } & ViolationExplanation)
  | { readonly verdict: 'unknown'; readonly key: string; readonly ranOutOf: ExhaustedResource };

export interface LinearizabilityLimits {
  /** The maximum number of operations that the search tries for each key. */
  readonly steps?: number;
  /** The approximate memory limit for the search's cache of visited configurations. */
  readonly bytes?: number;
  /**
   * Whether the check should give up because it has taken too long. It is polled periodically,
   * because this module has no clock.
   */
  readonly isOutOfTime?: () => boolean;
}

const DEFAULT_STEPS = 5_000_000;
const DEFAULT_BYTES = 256 * 1024 * 1024;

/**
 * The step limit for each key in the first round of searching. Each later round allows ten times as
 * many steps, so that a key that is hard to check cannot hide a violation on an easy key.
 */
const FIRST_ROUND_STEPS = 10_000;
const ROUND_GROWTH = 10;

export function checkLinearizability(
  history: readonly HistoryOperation[],
  bounds: LinearizabilityLimits = {},
): LinearizabilityResult {
  const limits: LinearizationLimits = {
    steps: bounds.steps ?? DEFAULT_STEPS,
    bytes: bounds.bytes ?? DEFAULT_BYTES,
    isOutOfTime: bounds.isOutOfTime ?? (() => false),
  };
  const turns = getClientOrder(history);
  const solved: Solved[] = [];
  let open: readonly KeyHistory[] = splitByKey(history, turns.onKey);
  for (let steps = FIRST_ROUND_STEPS; ; steps *= ROUND_GROWTH) {
    const isLastRound = steps >= limits.steps;
    const round = runRound(open, { ...limits, steps: Math.min(steps, limits.steps) }, solved);
    if (round.violating !== null) return toViolation(round.violating, limits, steps);
    const [first] = round.open;
    if (first === undefined) return combineKeys(solved, turns.ofClient, limits);
    if (
      isLastRound ||
      round.open.every((part) => part.ranOutOf !== 'steps') ||
      limits.isOutOfTime()
    ) {
      return {
        verdict: 'unknown',
        key: first.key,
        ranOutOf: limits.isOutOfTime() ? 'time' : first.ranOutOf,
      };
    }
    open = round.open;
  }
}

/** The operations on one key. */
interface KeyHistory {
  readonly key: string;
  readonly operations: readonly IndexedOperation[];
  /** The resource that the latest search on this key ran out of. */
  readonly ranOutOf: ExhaustedResource;
}

/** A key whose operations are linearizable on their own. */
interface Solved {
  readonly part: KeyHistory;
  readonly order: readonly LinearizationPoint[];
}

const NOTHING: readonly number[] = [];

function splitByKey(history: readonly HistoryOperation[], turns: Int32Array): KeyHistory[] {
  const byKey = new Map<string, IndexedOperation[]>();
  for (const [index, operation] of history.entries()) {
    const before = turns[index] as number;
    const numbered = { operation, index, follows: before === NO_OPERATION ? NOTHING : [before] };
    const known = byKey.get(operation.key);
    if (known === undefined) byKey.set(operation.key, [numbered]);
    else known.push(numbered);
  }
  return [...byKey].map(([key, operations]) => ({ key, operations, ranOutOf: 'steps' }));
}

interface Round {
  /** A key that is not linearizable. */
  readonly violating: KeyHistory | null;
  readonly open: readonly KeyHistory[];
}

/** Searches each unsolved key within the limits and adds the linearizable ones to `solved`. */
function runRound(
  parts: readonly KeyHistory[],
  limits: LinearizationLimits,
  solved: Solved[],
): Round {
  const open: KeyHistory[] = [];
  for (const part of parts) {
    // More steps do not help a search that ran out of memory.
    if (part.ranOutOf !== 'steps') {
      open.push(part);
      continue;
    }
    const found = findOrder(part, limits);
    if (found === 'impossible') return { violating: part, open };
    if (typeof found === 'string') open.push({ ...part, ranOutOf: found });
    else solved.push({ part, order: found });
  }
  return { violating: null, open };
}

function findOrder(
  { operations }: KeyHistory,
  limits: LinearizationLimits,
): readonly LinearizationPoint[] | 'impossible' | ExhaustedResource {
  const problem = createSearchProblem(operations);
  const outcome = findLinearization(problem, limits);
  if (outcome.kind === 'ran out') return outcome.of;
  if (outcome.kind === 'impossible') return 'impossible';
  return getLinearizationPoints(problem, dropUnneededPending(problem, outcome.order));
}

/**
 * Merges the per-key orders into one. If they conflict, tries each constraint that could resolve
 * the conflict.
 */
function combineKeys(
  solved: readonly Solved[],
  before: Int32Array,
  limits: LinearizationLimits,
): LinearizabilityResult {
  const open = [solved];
  let violating: KeyHistory | null = null;
  let steps = 0;
  for (let parts = open.pop(); parts !== undefined; parts = open.pop()) {
    const result = mergeOrders(
      parts.map(({ order }) => order),
      before,
    );
    if (result.kind === 'joined') return { verdict: 'linearizable', order: result.order };
    for (const rule of result.ways) {
      steps += before.length;
      const at = parts.findIndex(({ order }) => order.some((it) => it.operation === rule.after));
      const part = withConstraint((parts[at] as Solved).part, rule);
      const ranOutOf = limits.isOutOfTime() ? 'time' : steps > limits.steps ? 'steps' : null;
      const order = ranOutOf ?? findOrder(part, limits);
      if (order === 'impossible') violating = part;
      else if (typeof order === 'string')
        return { verdict: 'unknown', key: part.key, ranOutOf: order };
      else open.push(parts.with(at, { part, order }));
    }
  }
  return toViolation(violating as KeyHistory, limits);
}

function withConstraint(part: KeyHistory, { before, after }: OrderConstraint): KeyHistory {
  const operations = part.operations.map((it) =>
    it.index === after ? { ...it, follows: [...it.follows, before] } : it,
  );
  return { ...part, operations };
}

function toViolation(
  { key, operations }: KeyHistory,
  limits: LinearizationLimits,
  verdictSteps?: number,
): LinearizabilityResult {
  return {
    verdict: 'not linearizable',
    key,
    ...explainViolation(operations, limits, verdictSteps),
  };
}
