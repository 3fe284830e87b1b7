import { isExperiment } from '../history/slides';
import { isClockRunning } from '../state/playerMachine';
import type { SessionState } from '../state/state';
import { SANDBOX_SPEED } from '../stops/busySpeed';

/**
 * The speed by which a diagram decides whether its motion can be followed; 0 while the clock stands.
 * A bug's run has a higher speed of its own, but its captions slow it to the pace of any experiment.
 */
export function getApparentSpeed({ player, speed, scenario, lesson }: SessionState): number {
  if (!isClockRunning(player)) return 0;
  const playsExperiment =
    player === 'autoplaying' && isExperiment(scenario) && lesson.leftAtSlide === null;
  const hasOwnSpeed = speed <= (scenario.playback?.speed ?? SANDBOX_SPEED);
  return playsExperiment && hasOwnSpeed ? Math.min(speed, SANDBOX_SPEED) : speed;
}
