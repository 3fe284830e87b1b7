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
 * Plays each run in turn, one chunk per frame, so that the page stays
 * responsive.
 * @param onResult called when each variant finishes
 * @returns a function that cancels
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
 * Compares the run up to the cursor with the other protocol variants, reporting each result in
 * turn.
 * @returns a function that cancels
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
