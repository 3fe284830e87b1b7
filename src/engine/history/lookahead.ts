import type { ClusterEvent } from '#protocols/api/world';
import type { Run, RunStep, Snapshot } from '../scenario/run.ts';

/** Enough for a request, and for the routine events that show that the run rests after it. */
const MAX_KEPT_STEPS = 600;

interface Lookahead {
  /** Simulates a step of the future, and keeps it. */
  stepAhead(before: Snapshot, event: ClusterEvent): RunStep;
  /**
   * Takes a step that really happens. If it was foreseen, its result is the kept snapshot itself,
   * so the future after it need not be simulated again.
   */
  readonly step: Run['step'];
}

/** Autoplay, Next phase and the forecast all simulate the same future. Steps are pure, so each is computed once. */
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
