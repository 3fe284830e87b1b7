/* A run of *Be the network* in a file. Its clicks are a script there, and become the user's own again when it is opened. */

import type { ClusterEvent } from '#protocols/api/world';
import type { Scenario } from './format/index.ts';
import { createRun } from './run.ts';
import { isAuthored, isBeTheNetwork } from './runKinds.ts';
import { replayRunPath } from './sharing/replay.ts';

/** The most events that a file may replay as clicks. They are replayed at once, so a longer one stays a script. */
const MAX_CLICKS = 2000;

export interface ResumedRun {
  /** It has an empty script, like that of a new run. */
  readonly scenario: Scenario;
  readonly clicks: readonly ClusterEvent[];
}

/** Whether a script could be the clicks of *Be the network*. One with slides is a lesson instead. */
const holdsClicks = (scenario: Scenario): boolean =>
  !isAuthored(scenario) && isBeTheNetwork({ ...scenario, script: [] });

/** Adds to a recording the key that opens it in *Be the network*, if it can be continued there. */
export function markAsContinuable(recording: Scenario): Scenario {
  const { playback } = recording;
  if (!playback || !holdsClicks(recording)) return recording;
  return { ...recording, playback: { ...playback, continueByHand: true } };
}

/** The run that a file asks to continue. Null if the file is to be played by its script. */
export function resumeNetworkRun(saved: Scenario): ResumedRun | null {
  if (!saved.playback?.continueByHand || !holdsClicks(saved)) return null;
  const run = createRun(saved, { lenient: true });
  const clicks: ClusterEvent[] = [];
  for (const { event } of replayRunPath(run, { deviations: [], length: MAX_CLICKS + 1 }))
    clicks.push(event);
  if (clicks.length > MAX_CLICKS) return null;
  const { continueByHand: _key, ...playback } = saved.playback;
  return { scenario: { ...saved, playback, script: [], origin: [] }, clicks };
}
