import { isExperiment } from '../../../scenario/runKinds.ts';
import { isClockRunning } from '../../state/playerMachine.ts';
import { SANDBOX_SPEED } from '../../state/speed.ts';
import type { SessionState } from '../../state/state.ts';

type PacedState = Pick<SessionState, 'speed' | 'lesson' | 'scenario'>;

interface PaceOptions {
  /** The screen's policy. */
  readonly pacesStops: boolean;
  readonly isAtScriptCaption: boolean;
  /** The user plays on after an experiment that ends early. */
  readonly isPastScript: boolean;
}

/** Whether the run follows a script whose captions explain it. */
export const isNarrated = ({ lesson }: PacedState): boolean =>
  lesson.slides > 0 && lesson.leftAtSlide === null;

/** Whether an experiment follows its script, at a speed that the user has not raised. */
export const playsExperiment = ({ scenario, lesson, speed }: PacedState): boolean =>
  isExperiment(scenario) &&
  lesson.leftAtSlide === null &&
  speed <= (scenario.playback?.speed ?? SANDBOX_SPEED);

/** At a speed that the user has raised, no stop waits for its reader. */
export function waitsForReader(
  state: PacedState,
  { pacesStops, isAtScriptCaption, isPastScript }: PaceOptions,
): boolean {
  const { speed, lesson } = state;
  if (!isNarrated(state) || isPastScript) return pacesStops && speed <= SANDBOX_SPEED;
  // The last caption stays at rest, so nothing waits for it.
  if (lesson.slide === lesson.slides - 1) return false;
  // A script's own captions are what it is played for, at any speed and on any screen.
  return isAtScriptCaption || (pacesStops && playsExperiment(state));
}

/**
 * The speed by which a diagram decides whether its motion can be followed; 0 while the clock stands.
 * A bug's run has a higher speed of its own, but its captions slow it to the pace of any experiment.
 */
export function getApparentSpeed(state: SessionState): number {
  const { player, speed } = state;
  if (!isClockRunning(player)) return 0;
  const isSlowedDown = player === 'autoplaying' && playsExperiment(state);
  return isSlowedDown ? Math.min(speed, SANDBOX_SPEED) : speed;
}
