import type { ClusterEvent } from '#protocols/api/world';
import type { Run, RunStep, Snapshot } from '../scenario/run.ts';

/**
 * The maximum number of steps that are cached when simulating ahead. It is enough for one request,
 * and for the routine events after it that show that the run has become idle.
 */
const MAX_KEPT_STEPS = 600;

interface Lookahead {
  /** Simulates a future step without recording it in the run, and caches the result. */
  stepAhead(before: Snapshot, event: ClusterEvent): RunStep;
  /**
   * Performs a step that really happens in the run. If the step was simulated ahead, it returns the
   * cached snapshot itself, so the cached steps after it remain usable.
   */
  readonly step: Run['step'];
}

/**
 * Creates a cache for steps that are simulated ahead of the run. Autoplay, *Next phase* and the
 * timeline's forecast all simulate the same future. Steps are pure, so each needs to be computed
 * only once.
 */
export function createLookahead(run: Run): Lookahead {
  const kept = new Map<Snapshot, { readonly event: ClusterEvent; readonly step: RunStep }>();

  function findKept(before: Snapshot, event: ClusterEvent): RunStep | undefined {
    const earlier = kept.get(before);
    return earlier && run.sameEvent(earlier.event, event) ? earlier.step : undefined;
  }

  return {
    step: (before, event, known) => findKept(before, event) ?? run.step(before, event, known),
    stepAhead(before, event) {
      const earlier = findKept(before, event);
      if (earlier) return earlier;
      const step = run.step(before, event);
      kept.set(before, { event, step });
      // Each step is found through the one before it, so only the oldest may go.
      if (kept.size > MAX_KEPT_STEPS) kept.delete(kept.keys().next().value as Snapshot);
      return step;
    },
  };
}
