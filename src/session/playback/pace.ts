import { isExperiment } from '../history/slides';
import type { SessionState } from '../state/state';
import { SANDBOX_SPEED } from '../stops/busySpeed';

/**
 * How autoplay spends real time. With `reading` each stop waits for its caption (`milestonePacer.ts`), `busy` is
 * the pace of Keep sending (`busySpeed.ts`), and `constant` is the chosen speed.
 */
export type Pace = 'reading' | 'busy' | 'constant';

type PacedState = Pick<SessionState, 'speed' | 'lesson' | 'keepsSending' | 'scenario'>;

interface PaceOptions {
  /** The screen's policy. */
  readonly pacesStops: boolean;
  readonly isAtScriptCaption: boolean;
}

/** Whether the run follows a script whose captions explain it. */
export const isNarrated = ({ lesson }: PacedState): boolean =>
  lesson.slides > 0 && lesson.leftAtSlide === null;

/** Whether an experiment follows its script, at a speed that the user has not raised. */
export const playsExperiment = ({ scenario, lesson, speed }: PacedState): boolean =>
  isExperiment(scenario) &&
  lesson.leftAtSlide === null &&
  speed <= (scenario.playback?.speed ?? SANDBOX_SPEED);

export function choosePace(state: PacedState, options: PaceOptions): Pace {
  if (waitsForReader(state, options)) return 'reading';
  return state.keepsSending ? 'busy' : 'constant';
}

/** At a speed that the user has raised, no stop waits for its reader. */
function waitsForReader(
  state: PacedState,
  { pacesStops, isAtScriptCaption }: PaceOptions,
): boolean {
  const { speed, lesson } = state;
  if (!isNarrated(state)) return pacesStops && speed <= SANDBOX_SPEED;
  // The last caption stays at rest, so nothing waits for it.
  if (lesson.slide === lesson.slides - 1) return false;
  // A script's own captions are what it is played for, at any speed and on any screen.
  return isAtScriptCaption || (pacesStops && playsExperiment(state));
}
