import { keyedHash, randomIntBetween } from '#lib/random';
import type { SearchLimits } from './limits.ts';
import { createStateRow, type StateSpace, type StepList } from './stateSpace.ts';
import type { SearchHit } from './sweep.ts';

export interface WalkOptions {
  readonly seed: number;
  readonly count: number;
  /** Time after which walking stops. Default: unlimited. */
  readonly seconds?: number;
  /** Maximum steps per walk. Default: {@link DEFAULT_LENGTH}. */
  readonly length?: number;
}

/**
 * Random walks from the initial states. They keep no visited set, so they find deep bugs either
 * quickly or not at all. Every second walk uses probabilistic concurrency testing (PCT): the step
 * with the highest priority goes first, and at a few random points that step is demoted below all
 * others. This finds bugs that need one very late message.
 */
export interface RandomWalks {
  /**
   * Takes one step of the current random walk. Returns false when all walks have finished, or one
   * has found a violation or goal.
   */
  advance(): boolean;
  end(): void;
  readonly hit: SearchHit | null;
  readonly walks: number;
  readonly steps: number;
}

const DEFAULT_LENGTH = 200;
/**
 * The maximum number of times in one random walk that the highest-priority step is demoted. Some
 * walks get no demotion, because one would spoil a walk that needs only its initial priorities.
 */
const PRIORITY_CHANGES = 3;

export function createRandomWalks<A>(
  space: StateSpace<A>,
  options: WalkOptions,
  limits: SearchLimits,
): RandomWalks {
  const { seed, count } = options;
  const longest = Math.min(options.length ?? DEFAULT_LENGTH, (limits.depth ?? Infinity) - 1);
  let [row, next] = [createStateRow(), createStateRow()];
  let codes: number[] = [];
  let hit: SearchHit | null = null;
  let walks = 0;
  let steps = 0;
  let isWalking = false;
  let isOver = false;
  let root = 0;
  /**
   * The length of the longest walk so far. It serves as an estimate of a walk's length when
   * choosing where to change priorities.
   */
  let longestSoFar = 1;
  let changes: readonly number[] = [];
  let demoted = new Map<number, number>();

  function begin(): void {
    root = keyedHash(seed, walks, 1) % space.roots;
    space.root(root, row);
    codes = [];
    demoted = new Map();
    const times = randomIntBetween(keyedHash(seed, walks, 5), 0, PRIORITY_CHANGES);
    changes = Array.from({ length: times }, (_, i) =>
      randomIntBetween(keyedHash(seed, walks, 2, i), 0, longestSoFar),
    );
    isWalking = true;
    walks++;
    checkState();
  }

  /** Checks the state in `row`, and ends the search if it violates a property or is a goal. */
  function checkState(): void {
    const id = space.check(row);
    if (id === 0) return;
    const { broken, isGoal } = space.verdict(id);
    if (broken !== null || isGoal) hit = { root, codes, property: broken };
  }

  function step(): void {
    const list = space.list(row);
    if (list.count === 0 || codes.length >= longest) {
      isWalking = false;
      return;
    }
    const chosen = walks % 2 === 0 ? pickByPriority(list) : pickUniformly(list);
    const code = list.codes[chosen] as number;
    codes.push(code);
    longestSoFar = Math.max(longestSoFar, codes.length);
    steps++;
    const broken = list.broken[chosen] as number;
    if (broken !== 0) {
      hit = { root, codes, property: space.property(broken) };
      return;
    }
    space.take(row, chosen, next);
    [row, next] = [next, row];
    checkState();
  }

  function pickUniformly(list: StepList): number {
    return randomIntBetween(keyedHash(seed, walks, 3, codes.length), 0, list.count - 1);
  }

  function pickByPriority(list: StepList): number {
    const best = highest(list);
    if (!changes.includes(codes.length)) return best;
    demoted.set(list.codes[best] as number, -1 - demoted.size);
    return highest(list);
  }

  function highest(list: StepList): number {
    let best = 0;
    for (let i = 1; i < list.count; i++) {
      if (priority(list.codes[i] as number) > priority(list.codes[best] as number)) best = i;
    }
    return best;
  }

  function priority(code: number): number {
    return demoted.get(code) ?? keyedHash(seed, walks, 4, code);
  }

  return {
    advance() {
      if (hit !== null || isOver) return false;
      if (isWalking) step();
      else if (walks < count && longest > 0) begin();
      else return false;
      return hit === null;
    },
    end() {
      isOver = true;
    },
    get hit() {
      return hit;
    },
    get walks() {
      return walks;
    },
    get steps() {
      return steps;
    },
  };
}
