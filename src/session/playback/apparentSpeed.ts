import { isClockRunning } from '../state/playerMachine';
import type { SessionState } from '../state/state';
import { SANDBOX_SPEED } from '../stops/busySpeed';
import { playsExperiment } from './pace';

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
