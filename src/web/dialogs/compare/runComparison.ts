import { range } from 'd3-array';
import { startTimeBudget } from '#engine/session/playback/core/chunkedWork';
import type { FrameScheduler } from '#engine/session/playback/core/clock';
import {
  COMPARED_VARIANTS,
  type ComparisonInput,
  type ComparisonResult,
  startOriginalRun,
  startVariantRun,
  usesVariant,
  type VariantRun,
} from '#engine/session/sandbox/compareProtocols';
import type { PageSession } from '../../services/pageSession.ts';

const EVENTS_PER_TIME_CHECK = 20;

/**
 * Simulates the protocol variants one after another, a little in each frame, so that the page stays
 * responsive.
 * @param onResult called when a variant has finished
 * @returns a function that cancels the remaining work
 */
function runVariantsInChunks(
  variantRuns: readonly VariantRun[],
  frames: FrameScheduler,
  onResult: (result: ComparisonResult) => void,
): () => void {
  let stopped = false;
  const runs = [...variantRuns];

  function frame(): void {
    const [current] = runs;
    if (stopped || !current) return;
    const hasTime = startTimeBudget(frames);
    let result = current.advance(EVENTS_PER_TIME_CHECK);
    while (!result && hasTime()) result = current.advance(EVENTS_PER_TIME_CHECK);
    if (result) {
      runs.shift();
      onResult(result);
    }
    frames.request(frame);
  }

  frames.request(frame);
  return () => {
    stopped = true;
  };
}

/**
 * Measures the current run up to the cursor, and the same requests and faults under each other
 * protocol variant. It calls `onResult` as each one finishes.
 * @returns a function that cancels the comparison
 */
export function compareProtocolVariants(
  { store, record, frames }: PageSession,
  onResult: (result: ComparisonResult) => void,
): () => void {
  const { scenario, snapshot, eventIndex } = store.getState();
  const input: ComparisonInput = {
    scenario,
    actions: record.externalEvents(),
    until: snapshot.world.now,
  };
  const events = range(1, eventIndex + 1).flatMap((index) => record.eventAt(index) ?? []);
  const runs = COMPARED_VARIANTS.map((variant) =>
    usesVariant(scenario.cluster, variant)
      ? startOriginalRun(input, variant, events)
      : startVariantRun(input, variant),
  );
  return runVariantsInChunks(runs, frames, onResult);
}
