import type { ClusterEvent } from '#protocols/api/world';
import type { Scenario, Step } from '../format/index.ts';
import { MAX_TITLE_LENGTH } from '../format/limits.ts';
import type { Run, Snapshot } from '../run.ts';
import { eventToStep } from '../sharing/record/eventToStep.ts';

/**
 * Builds a scenario that reproduces what a search found. Its script is the original script, then
 * the events found, then the final expectation `end`. `never` steps are removed, because the search
 * may have found exactly what they forbid.
 * @throws Error if an event cannot be expressed as a script step
 */
export function createCounterexampleScenario(
  { scenario, step }: Pick<Run, 'scenario' | 'step'>,
  from: Snapshot,
  events: readonly ClusterEvent[],
  end: Step | null,
): Scenario {
  const found: Step[] = [];
  let snapshot = from;
  for (const event of events) {
    const written = eventToStep(event, snapshot.world);
    if (typeof written === 'string') throw new Error(written);
    found.push(written);
    snapshot = step(snapshot, event).state;
  }
  const played = scenario.script.filter(({ verb }) => verb !== 'never');
  const script = [...played, ...found, ...(end ? [end] : [])];
  const { challenge: _challenge, ...rest } = scenario;
  return {
    ...rest,
    title: `Counterexample: ${scenario.title}`.slice(0, MAX_TITLE_LENGTH),
    script,
    origin: script.map((_, i) => `/script/${i}`),
  };
}
