import type { ClusterEvent } from '../../protocol-api/world';
import type { Run, RunStep, Snapshot } from '../../scenario/run';

/** Enough for a request, and for the routine events that show that the run rests after it. */
const MAX_KEPT_STEPS = 600;

type StepAhead = (before: Snapshot, event: ClusterEvent) => RunStep;

/** Autoplay, Next phase and the forecast all simulate the same future. Steps are pure, so each is computed once. */
export function createLookahead(run: Run): StepAhead {
  const kept = new Map<Snapshot, { readonly event: ClusterEvent; readonly step: RunStep }>();
  return (before, event) => {
    const earlier = kept.get(before);
    if (earlier && run.sameEvent(earlier.event, event)) return earlier.step;
    const step = run.step(before, event);
    if (kept.size >= MAX_KEPT_STEPS) kept.clear();
    kept.set(before, { event, step });
    return step;
  };
}
