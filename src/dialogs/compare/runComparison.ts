import type { PageSession } from '../../page/pageSession';
import { startTimeBudget } from '../../session/playback/chunkedWork';
import type { FrameScheduler } from '../../session/playback/clock';
import {
  COMPARED_VARIANTS,
  type ComparedVariant,
  type ComparisonInput,
  type ComparisonResult,
  getRunStatistics,
  startVariantRun,
  usesVariant,
} from '../../session/sandbox/compareProtocols';

const EVENTS_PER_TIME_CHECK = 20;

/**
 * Replays the input under each variant in turn, one chunk per frame, so that the page stays
 * responsive.
 * @param onResult called when each variant finishes
 * @returns a function that cancels
 */
export function runVariantsInChunks(
  input: ComparisonInput,
  variants: readonly ComparedVariant[],
  frames: FrameScheduler,
  onResult: (result: ComparisonResult) => void,
): () => void {
  let stopped = false;
  const runs = variants.map((variant) => startVariantRun(input, variant));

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
  const { scenario, snapshot, trace, eventIndex } = store.getState();
  const until = snapshot.world.now;
  const same = COMPARED_VARIANTS.find((variant) => usesVariant(scenario.cluster, variant));
  const others = COMPARED_VARIANTS.filter((variant) => variant !== same);
  const stop = runVariantsInChunks(
    { scenario, actions: record.externalEvents(), until },
    others,
    frames,
    onResult,
  );
  if (same) {
    onResult({
      variant: same,
      ...getRunStatistics(trace, snapshot, eventIndex, until),
      skippedActions: 0,
      until,
    });
  }
  return stop;
}
