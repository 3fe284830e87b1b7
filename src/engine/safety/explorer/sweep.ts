import { DEFAULT_MAX_BYTES, DEFAULT_MAX_STATES, type SearchLimits } from './limits.ts';
import type { SearchBound } from './result.ts';
import { createStateRow, STEP_KIND_MASK, type StateSpace } from './stateSpace.ts';
import { createQueueFrontier, createStackFrontier } from './tables/frontier.ts';
import { createParentTable, type EncodedPath } from './tables/parentTable.ts';
import { createVisitedSet } from './tables/visitedSet.ts';

/** A path that ends in a violation, or in a goal if `property` is null. */
export interface SearchHit extends EncodedPath {
  readonly property: string | null;
}

/**
 * An exhaustive search. It visits each state once, breadth first or depth first, until it finds a
 * violation or goal, or reaches a limit.
 */
export interface Sweep {
  /** Expands one state. Returns false when finished. */
  advance(): boolean;
  readonly hit: SearchHit | null;
  readonly bounds: ReadonlySet<SearchBound>;
  /**
   * Whether the search has expanded every state without finding a violation or goal, and without
   * being stopped.
   */
  readonly isDone: boolean;
  readonly states: number;
  readonly generated: number;
  readonly depth: number;
  readonly bytes: number;
  /** The number of steps taken of each kind, indexed by the kind's position in `STEP_KINDS`. */
  readonly steps: readonly number[];
  /** The number of states with each result of `StateSpace.check`, indexed by the result's id. */
  readonly verdicts: readonly number[];
}

export type SearchOrder = 'breadth' | 'depth';

/** How many states are expanded between two checks of the state space's memory use. */
const MEMORY_CHECK_INTERVAL = 256;

export function createSweep<A>(
  space: StateSpace<A>,
  limits: SearchLimits,
  order: SearchOrder,
): Sweep {
  const maxStates = limits.states ?? DEFAULT_MAX_STATES;
  const maxBytes = limits.bytes ?? DEFAULT_MAX_BYTES;
  const maxLevels = limits.depth ?? Number.POSITIVE_INFINITY;

  const visited = createVisitedSet();
  const trail = createParentTable();
  const frontier = order === 'breadth' ? createQueueFrontier() : createStackFrontier();
  const [row, next] = [createStateRow(), createStateRow()];
  const bounds = new Set<SearchBound>();
  const verdicts: number[] = [0];
  const steps = new Array<number>(STEP_KIND_MASK + 1).fill(0);
  let hit: SearchHit | null = null;
  let isStopped = false;
  let generated = 0;
  let depth = 0;
  let expansions = 0;
  let waiting = 0;
  /** How many more states fit in the capacity that has been reserved. */
  let reserved = 0;

  for (let root = 0; root < space.roots && hit === null; root++) begin(root);

  function begin(root: number): void {
    space.root(root, next);
    generated++;
    const { high, low } = space.fingerprint(next);
    visited.reserve(1);
    if (visited.add(high, low)) visit(trail.addRoot(root), 1);
  }

  function stop(bound: SearchBound): void {
    bounds.add(bound);
    isStopped = true;
  }

  function bytes(): number {
    return visited.bytes + trail.bytes + frontier.bytes + space.bytes;
  }

  /**
   * Reserves capacity for more states of about this length. Returns false if that would exceed the
   * memory limit.
   */
  function reserve(states: number, length: number): boolean {
    const more = states + SPARE_STATES;
    const growth =
      visited.growthFor(more) + trail.growthFor(more) + frontier.growthFor(more, length);
    if (bytes() + growth > maxBytes) return false;
    visited.reserve(more);
    reserved = more;
    return true;
  }

  /** Checks the new state in `next` and queues it. */
  function visit(state: number, level: number): void {
    depth = Math.max(depth, level);
    const id = space.check(next);
    if (id !== 0) {
      verdicts[id] = (verdicts[id] ?? 0) + 1;
      const { broken, isGoal } = space.verdict(id);
      if (broken !== null || isGoal) hit = { ...trail.pathTo(state), property: broken };
    }
    frontier.put(next, state, level);
    waiting++;
  }

  function expand(state: number, level: number): void {
    const list = space.list(row);
    if (++expansions % MEMORY_CHECK_INTERVAL === 0 || reserved < list.count) {
      if (!reserve(list.count, row.length + EXPECTED_MAX_SENT)) {
        stop('memory');
        return;
      }
    }
    reserved -= list.count;
    for (let i = 0; i < list.count && hit === null; i++) {
      const code = list.codes[i] as number;
      const [high, low] = [list.highs[i] as number, list.lows[i] as number];
      generated++;
      steps[code & STEP_KIND_MASK] = (steps[code & STEP_KIND_MASK] as number) + 1;
      const broken = list.broken[i] as number;
      if (broken !== 0) {
        const { root, codes } = trail.pathTo(state);
        hit = { root, codes: [...codes, code], property: space.property(broken) };
      } else if (visited.size < maxStates) {
        if (!visited.add(high, low)) continue;
        space.take(row, i, next);
        visit(trail.add(state, code), level + 1);
      } else if (!visited.has(high, low)) {
        stop('states');
        return;
      }
    }
  }

  return {
    advance() {
      if (hit !== null || isStopped || waiting === 0) return false;
      const { state, level } = frontier.take(row);
      waiting--;
      if (level >= maxLevels) bounds.add('depth');
      else expand(state, level);
      return hit === null && !isStopped && waiting > 0;
    },
    get hit() {
      return hit;
    },
    bounds,
    get isDone() {
      return waiting === 0 && !isStopped && hit === null;
    },
    get states() {
      return visited.size;
    },
    get generated() {
      return generated;
    },
    get depth() {
      return depth;
    },
    get bytes() {
      return bytes();
    },
    steps,
    verdicts,
  };
}

/**
 * An estimate of the maximum number of messages that one step adds to a state. It is used to
 * reserve memory.
 */
const EXPECTED_MAX_SENT = 16;
/** How many extra states to reserve capacity for, each time that the search reserves memory. */
const SPARE_STATES = 256;
