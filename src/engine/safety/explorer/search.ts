import type { SearchLimits } from './limits.ts';
import { createRandomWalks, type WalkOptions } from './randomWalks.ts';
import type {
  SearchBound,
  SearchCoverage,
  SearchProgress,
  SearchResult,
  SearchVerdict,
} from './result.ts';
import { createShrinker, type Shrinker } from './shrink.ts';
import { STEP_KINDS, type StateSpace } from './stateSpace.ts';
import { createSweep, type SearchHit, type SearchOrder } from './sweep.ts';

export interface SearchOptions {
  readonly limits?: SearchLimits;
  /**
   * The order of the exhaustive search. `breadth` (the default) finds shortest paths. `depth`
   * visits the same states in a different order.
   */
  readonly order?: SearchOrder;
  /** The random walks to run before the exhaustive search. Default: none. */
  readonly walks?: WalkOptions;
  /** Whether to run the exhaustive search for a shorter path after a random walk has found one. */
  readonly shortest?: boolean;
  /** A clock in milliseconds, with any origin. */
  readonly now: () => number;
}

/** A search that runs in slices, so the caller can do other work in between. */
export interface Search<A> {
  /**
   * Runs until the slice's time or its number of expansions (or walk steps) is used up. Returns
   * true when the search has finished. May overrun by one expansion.
   */
  run(slice: SearchSlice): boolean;
  /** Ends the search; the result lists `stopped` among its bounds. */
  stop(): void;
  readonly progress: SearchProgress;
  /** The result so far; final once the search has finished. */
  readonly result: SearchResult<A>;
}

export interface SearchSlice {
  readonly ms?: number;
  readonly expansions?: number;
}

/** How many states are expanded between two checks of the clock. */
const CLOCK_CHECK_INTERVAL = 8;

export function createSearch<A>(space: StateSpace<A>, options: SearchOptions): Search<A> {
  const { limits = {}, order = 'breadth', now } = options;
  const maxMs = 1000 * (limits.seconds ?? Number.POSITIVE_INFINITY);
  const walkMs = 1000 * (options.walks?.seconds ?? Number.POSITIVE_INFINITY);
  const walks = createRandomWalks(space, options.walks ?? { count: 0, seed: 0 }, limits);
  const bounds = new Set<SearchBound>();
  let sweep = createSweep(space, limits, order);
  let shrink: Shrinker | null = null;
  let phase: SearchProgress['phase'] = 'walks';
  let spentMs = 0;
  let isOver = false;
  let best: SearchHit | null = null;

  /** Does one unit of work. */
  function advance(): void {
    if (phase === 'walks') advanceWalks();
    else if (phase === 'sweep') advanceSweep();
    else advanceShrink();
  }

  function advanceWalks(): void {
    if (walks.advance()) return;
    best = walks.hit;
    if (best === null) phase = 'sweep';
    else startShrink(best);
  }

  function advanceSweep(): void {
    if (sweep.advance()) return;
    best = sweep.hit ?? best;
    // A breadth-first hit is already minimal, and a hit from a walk has already been shrunk.
    if (sweep.hit === null || order === 'breadth') isOver = true;
    else startShrink(sweep.hit);
  }

  function startShrink(found: SearchHit): void {
    shrink = createShrinker(space, found);
    phase = 'shrink';
  }

  function advanceShrink(): void {
    if (shrink === null) return;
    const hasMore = shrink.advance();
    best = shrink.hit;
    if (hasMore) return;
    if (sweep.hit === null && options.shortest) searchForShorter(best);
    else isOver = true;
  }

  function searchForShorter({ codes }: SearchHit): void {
    // Expanding states at this level would give paths as long as the one already found.
    const depth = Math.min(limits.depth ?? Number.POSITIVE_INFINITY, codes.length);
    sweep = createSweep(space, { ...limits, depth }, order);
    phase = 'sweep';
  }

  /**
   * Whether the best path is known to be the shortest, because a breadth-first search either found
   * it or found nothing shorter.
   */
  function isShortest(): boolean {
    if (best === null || order !== 'breadth') return false;
    return sweep.hit !== null || (options.shortest === true && sweep.isDone);
  }

  /**
   * Whether all states within the bounds were visited. This is false for a depth-first search that
   * hit the depth limit, because it may first reach a state at that limit and never expand it,
   * although a shorter path to the state exists.
   */
  function isComplete(): boolean {
    return sweep.isDone && (order === 'breadth' || !sweep.bounds.has('depth'));
  }

  function run({
    ms = Number.POSITIVE_INFINITY,
    expansions = Number.POSITIVE_INFINITY,
  }: SearchSlice) {
    const begun = now();
    for (let done = 1; !isOver && done <= expansions; done++) {
      advance();
      if (done % CLOCK_CHECK_INTERVAL !== 0) continue;
      const passed = now() - begun;
      if (spentMs + passed >= maxMs) end('seconds');
      if (spentMs + passed >= walkMs) walks.end();
      if (passed >= ms) break;
    }
    spentMs += now() - begun;
    return isOver;
  }

  function end(bound: SearchBound): void {
    if (isOver) return;
    bounds.add(bound);
    isOver = true;
  }

  function progress(): SearchProgress {
    return {
      phase,
      states: sweep.states,
      generated: sweep.generated,
      depth: sweep.depth,
      seconds: spentMs / 1000,
      bytes: sweep.bytes,
      walks: walks.walks,
      walked: walks.steps,
    };
  }

  function result(): SearchResult<A> {
    // Do not report the depth limit that the search for a shorter path added.
    const ofSweep = [...sweep.bounds].filter((it) => it !== 'depth' || limits.depth !== undefined);
    const all = [...ofSweep, ...space.cuts, ...bounds].sort();
    return {
      ...progress(),
      verdict: verdictOf(best, all),
      bounds: all,
      isComplete: isComplete(),
      property: best?.property ?? null,
      path: best?.codes.map(space.action) ?? null,
      root: best?.root ?? 0,
      isShortest: isShortest(),
      coverage: coverage(),
      limits,
    };
  }

  function coverage(): SearchCoverage {
    const facts: Record<string, number> = {};
    sweep.verdicts.forEach((states, id) => {
      for (const fact of space.verdict(id).facts) facts[fact] = (facts[fact] ?? 0) + states;
    });
    const steps = STEP_KINDS.map((kind, i) => [kind, sweep.steps[i] as number] as const);
    return {
      ...space.coverage,
      steps: Object.fromEntries(steps.filter(([, count]) => count > 0)),
      facts,
    };
  }

  return {
    run,
    stop: () => end('stopped'),
    get progress() {
      return progress();
    },
    get result() {
      return result();
    },
  };
}

function verdictOf(found: SearchHit | null, bounds: readonly SearchBound[]): SearchVerdict {
  if (found !== null) return found.property === null ? 'goal' : 'violation';
  return bounds.length === 0 ? 'exhausted' : 'bounded';
}
