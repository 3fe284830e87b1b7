/*
 * Saves and resumes a game of *Be the network*, in which the user delivers each message by hand.
 * The file stores the user's moves as a script. When the file is opened, the script is converted
 * back into the user's own moves, so that the game can continue.
 */

import type { ClusterEvent } from '#protocols/api/world';
import type { Scenario } from './format/index.ts';
import { createRun } from './run.ts';
import { isAuthored, isBeTheNetwork } from './runKinds.ts';
import { replayRunPath } from './sharing/replay.ts';

/**
 * The maximum number of events in a saved *Be the network* game that can be resumed. The events are
 * replayed all at once on opening, so a longer file is played as an ordinary script instead.
 */
const MAX_CLICKS = 2000;

export interface ResumedRun {
  /** The scenario of the resumed game. Its script is empty, as in a new game. */
  readonly scenario: Scenario;
  readonly clicks: readonly ClusterEvent[];
}

/**
 * Whether the scenario's script could be the user's saved moves in the *Be the network* game. A
 * script with slides is a lesson instead.
 */
const holdsClicks = (scenario: Scenario): boolean =>
  !isAuthored(scenario) && isBeTheNetwork({ ...scenario, script: [] });

/**
 * Sets `continueByHand` on a recording if it can be continued in the *Be the network* game, so that
 * opening it resumes the game.
 */
export function markAsContinuable(recording: Scenario): Scenario {
  const { playback } = recording;
  if (!playback || !holdsClicks(recording)) return recording;
  return { ...recording, playback: { ...playback, continueByHand: true } };
}

/**
 * Converts a saved *Be the network* game to a new game plus the user's moves to replay in it.
 * Returns null if the file should be played as an ordinary script instead.
 */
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
