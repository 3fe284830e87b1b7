import { isExperiment } from '../../../scenario/runKinds.ts';
import { isClockRunning } from '../../state/playerMachine.ts';
import { SANDBOX_SPEED } from '../../state/speed.ts';
import type { SessionState } from '../../state/state.ts';

type PacedState = Pick<SessionState, 'speed' | 'lesson' | 'scenario'>;

interface PaceOptions {
  /**
   * Whether the current screen's playback policy slows playback down so that each caption can be
   * read.
   */
  readonly pacesStops: boolean;
  readonly isAtScriptCaption: boolean;
  /**
   * Whether the user has continued playing past the last caption of an experiment that normally
   * ends there.
   */
  readonly isPastScript: boolean;
}

/** Whether the run follows a script whose captions explain it. */
export const isNarrated = ({ lesson }: PacedState): boolean =>
  lesson.slides > 0 && lesson.leftAtSlide === null;

/**
 * Whether an experiment (a demonstration that plays by itself) is following its script, at a speed
 * that the user has not raised.
 */
export const playsExperiment = ({ scenario, lesson, speed }: PacedState): boolean =>
  isExperiment(scenario) &&
  lesson.leftAtSlide === null &&
  speed <= (scenario.playback?.speed ?? SANDBOX_SPEED);

/**
 * Whether playback should slow down so that the current caption can be read. If the user has raised
 * the speed, it does so only for a script's own captions.
 */
export function waitsForReader(
  state: PacedState,
  { pacesStops, isAtScriptCaption, isPastScript }: PaceOptions,
): boolean {
  const { speed, lesson } = state;
  if (!isNarrated(state) || isPastScript) return pacesStops && speed <= SANDBOX_SPEED;
  // The last caption stays on screen after playback ends, so there is no need to wait for it.
  if (lesson.slide === lesson.slides - 1) return false;
  // A script's own captions are the reason for playing it, so they wait at any speed and on any
  // screen.
  return isAtScriptCaption || (pacesStops && playsExperiment(state));
}

/**
 * Returns the playback speed that the user perceives, or 0 while the clock is stopped. Diagrams use
 * it to decide whether their motion is slow enough to follow. It can be lower than the speed
 * setting: a bug's demonstration has a high setting, but waiting for its captions slows it to the
 * sandbox's default.
 */
export function getApparentSpeed(state: SessionState): number {
  const { player, speed } = state;
  if (!isClockRunning(player)) return 0;
  const isSlowedDown = player === 'autoplaying' && playsExperiment(state);
  return isSlowedDown ? Math.min(speed, SANDBOX_SPEED) : speed;
}
