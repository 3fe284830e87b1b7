import type { LinearizationPoint } from '#protocols/api/callHistory';
import {
  INVALID_STATE,
  type RegisterOperation,
  type RegisterState,
  stepRegister,
  UNWRITTEN_STATE,
} from './model.ts';
import type { SearchProblem } from './problem.ts';

export function dropUnneededPending(
  problem: SearchProblem,
  order: readonly number[],
): readonly number[] {
  const kept = [...order];
  const states = statesOf(problem, kept);
  for (let at = kept.length - 1; at >= 0; at--) {
    if ((kept[at] as number) < problem.completed) continue;
    const replayed = replayWithout(problem, kept, states, at);
    if (replayed === null) continue;
    kept.splice(at, 1);
    for (const [i, state] of replayed.entries()) states[at + i] = state;
    states.splice(at + replayed.length, 1);
  }
  return kept;
}

/** The state before each operation, followed by the final state. */
function statesOf({ texts, moves }: SearchProblem, order: readonly number[]): RegisterState[] {
  const states: RegisterState[] = [UNWRITTEN_STATE];
  for (const operation of order) {
    states.push(
      stepRegister(texts, states.at(-1) as RegisterState, moves[operation] as RegisterOperation),
    );
  }
  return states;
}

/**
 * Replays the order without the operation at `at`, returning the new states until they rejoin the
 * old ones. Returns null if a result contradicts them.
 */
function replayWithout(
  { texts, moves }: SearchProblem,
  order: readonly number[],
  states: readonly RegisterState[],
  at: number,
): RegisterState[] | null {
  const replayed: RegisterState[] = [];
  let state = states[at] as RegisterState;
  for (let i = at + 1; state !== states[i]; i++) {
    replayed.push(state);
    if (i === order.length) break;
    state = stepRegister(texts, state, moves[order[i] as number] as RegisterOperation);
    if (state === INVALID_STATE) return null;
  }
  return replayed;
}

/**
 * Returns the key's value after the operations in `order`, or null if the key was never written.
 */
export function getFinalValue(problem: SearchProblem, order: readonly number[]): string | null {
  const state = statesOf(problem, order).at(-1) as RegisterState;
  return state === UNWRITTEN_STATE ? null : problem.texts.read(state);
}

/**
 * Assigns each operation the earliest possible time: its call, or the previous operation's time if
 * that is later.
 */
export function getLinearizationPoints(
  { calls, indices }: SearchProblem,
  order: readonly number[],
): LinearizationPoint[] {
  let at = Number.NEGATIVE_INFINITY;
  return order.map((operation) => {
    at = Math.max(at, calls[operation] as number);
    return { operation: indices[operation] as number, at };
  });
}
