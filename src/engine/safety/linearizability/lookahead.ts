import { createLinkedRing } from './linkedRing.ts';
import {
  getReplacementValue,
  getRequiredState,
  INVALID_STATE,
  type RegisterState,
  UNWRITTEN_STATE,
} from './model.ts';
import type { SearchProblem } from './problem.ts';
import { createWriteSupply, PREFIX_PART, SUFFIX_PART } from './writeSupply.ts';

/**
 * Prunes dead ends of the linearizability search early. It looks at the earliest-returning
 * operation that still has to observe a specific value. Either the key's current value must be a
 * prefix of that value, so that appends can supply the rest, or some remaining write must store a
 * prefix of it. A final get thus fixes the order of all earlier appends without any search.
 */
export interface Lookahead {
  place(operation: number): void;
  undo(operation: number): void;
  /**
   * Whether the search may still succeed with the key in this state. It is false only if the state
   * is certainly a dead end.
   */
  allows(state: RegisterState): boolean;
}

/** After scanning this many writes, assume that a suitable one exists. */
const MAX_WRITES_SCANNED = 64;

export function createLookahead(problem: SearchProblem): Lookahead {
  const { moves, calls, returns, completed, texts } = problem;
  const needs = moves.map(getRequiredState);
  const replacements = moves.map(getReplacementValue);
  /**
   * The completed operations whose results require the key to have had a specific value, sorted by
   * return time.
   */
  const observers = indicesOf(needs)
    .filter((operation) => operation < completed)
    .sort(byNumber(returns));
  const ranks = new Map(observers.map((operation, rank) => [operation, rank]));
  /**
   * The writes that replace the key's whole value and are not yet in the linearization, sorted by
   * call time.
   */
  const replacers = createLinkedRing(indicesOf(replacements).sort(byNumber(calls)), moves.length);
  const placed = new Uint8Array(moves.length);
  /** Whether some operation has a result that no value of the key could explain. */
  const isUnsatisfiable = observers.some((operation) => needs[operation] === INVALID_STATE);
  /** An index into `observers`. All observers before it have been placed in the linearization. */
  let rank = 0;
  const supplies = [
    createWriteSupply(problem, PREFIX_PART),
    createWriteSupply(problem, SUFFIX_PART),
  ];

  function canBeReplaced(observer: number, need: RegisterState): boolean {
    let remaining = MAX_WRITES_SCANNED;
    let it = replacers.after(replacers.head);
    for (; it !== replacers.head; it = replacers.after(it)) {
      if ((calls[it] as number) > (returns[observer] as number)) return false;
      if (it !== observer && texts.mayOccurAt(0, replacements[it] as number, need)) return true;
      if (--remaining === 0) return true;
    }
    return false;
  }

  return {
    place(operation) {
      placed[operation] = 1;
      for (const supply of supplies) supply.place(operation);
      if (replacements[operation] !== null) replacers.unlink(operation);
      while (rank < observers.length && placed[observers[rank] as number] === 1) rank++;
    },
    undo(operation) {
      placed[operation] = 0;
      for (const supply of supplies) supply.undo(operation);
      if (replacements[operation] !== null) replacers.relink(operation);
      rank = Math.min(rank, ranks.get(operation) ?? rank);
    },
    allows(state) {
      if (isUnsatisfiable) return false;
      const observer = observers[rank];
      if (observer === undefined || state === UNWRITTEN_STATE) return true;
      const need = needs[observer] as RegisterState;
      if (need === UNWRITTEN_STATE) return false;
      if (!texts.mayOccurAt(0, state, need) && !canBeReplaced(observer, need)) return false;
      return supplies.every((supply) => supply.allows(state));
    },
  };
}

/** The indices of non-null values. */
function indicesOf(values: readonly (number | null)[]): number[] {
  return [...values.keys()].filter((index) => values[index] !== null);
}

function byNumber(numbers: readonly number[]): (a: number, b: number) => number {
  return (a, b) => (numbers[a] as number) - (numbers[b] as number) || a - b;
}
