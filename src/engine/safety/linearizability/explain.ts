import { isFailedCas, type LinearizationPoint } from '#protocols/api/callHistory';
import { dropUnneededPending, getFinalValue, getLinearizationPoints } from './order.ts';
import { compareCallOrder, createSearchProblem, type IndexedOperation } from './problem.ts';
import { findLinearization, type LinearizationLimits } from './search.ts';

/** Why a key's history is not linearizable. */
export interface ViolationExplanation {
  /** A valid linearization of the operations that returned before the `stuck` operation. */
  readonly prefix: readonly LinearizationPoint[];
  /** History index of the operation whose return made the history non-linearizable. */
  readonly stuck: number;
  /** The key's value after the prefix; null if it was never written. */
  readonly holds: string | null;
}

/**
 * The step limit for each search made while locating the first non-linearizable return. The verdict
 * is already known, so explaining it should not cost much more.
 */
const STEPS_PER_PROBE = 200_000;

/**
 * Finds the first return at which the history stops being linearizable. In a prefix of the history,
 * operations that return later count as pending. Every prefix of a linearizable history is
 * linearizable, so binary search applies. Unlike the deepest point a search reached, this result
 * does not depend on search order.
 * @param verdictSteps the budget that the verdict needed, which a violating prefix may need too
 */
export function explainViolation(
  operations: readonly IndexedOperation[],
  limits: LinearizationLimits,
  verdictSteps = 0,
): ViolationExplanation {
  const returns = sortByReturn(operations);
  const bounds = {
    ...limits,
    steps: Math.min(limits.steps, Math.max(STEPS_PER_PROBE, verdictSteps)),
  };
  let explained: Omit<ViolationExplanation, 'stuck'> = { prefix: [], holds: null };
  let low = -1;
  let high = returns.length - 1;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    const problem = createSearchProblem(
      historyAfterReturns(returns.slice(0, middle + 1), operations),
    );
    const outcome = findLinearization(problem, bounds);
    if (outcome.kind === 'ran out') break;
    if (outcome.kind === 'impossible') {
      high = middle;
      continue;
    }
    low = middle;
    const order = dropUnneededPending(problem, outcome.order);
    explained = {
      prefix: getLinearizationPoints(problem, order),
      holds: getFinalValue(problem, order),
    };
  }
  return { ...explained, stuck: (returns[high] as IndexedOperation).index };
}

/**
 * Returns the completed operations, sorted by return time. In a tie, an operation whose client
 * immediately made another call comes first.
 */
function sortByReturn(operations: readonly IndexedOperation[]): readonly IndexedOperation[] {
  const followed = new Set(operations.flatMap(({ follows }) => follows));
  const rank = ({ index }: IndexedOperation) => (followed.has(index) ? 0 : 1);
  const end = ({ operation }: IndexedOperation) => operation.return as number;
  return operations
    .filter(({ operation }) => operation.return !== null)
    .sort((a, b) => end(a) - end(b) || rank(a) - rank(b) || compareCallOrder(a, b));
}

/**
 * Returns the history as it was known just after the operations in `returns` had returned.
 * Operations that return later become pending. Two kinds are left out instead: compare-and-swaps
 * that eventually failed, which have no effect, and operations that had not begun, such as one that
 * must follow a pending operation.
 */
function historyAfterReturns(
  returns: readonly IndexedOperation[],
  operations: readonly IndexedOperation[],
): IndexedOperation[] {
  const end = returns.at(-1)?.operation.return as number;
  const returned = new Set(returns.map(({ index }) => index));
  return operations.flatMap((it) => {
    const { operation, index, follows } = it;
    if (returned.has(index)) return [it];
    const hasBegun = operation.call <= end && follows.every((before) => returned.has(before));
    if (!hasBegun || isFailedCas(operation)) return [];
    return [{ ...it, operation: { ...operation, return: null } }];
  });
}
