/** How a run is moving: not at all, slowly enough for an animation to be followed, or faster. */
type Pace = 'still' | 'watched' | 'fast';

/** Above this speed, the next change comes before an animation has ended. */
const MAX_WATCHED_SPEED = 0.05;

/** @param speed zero while the clock stands */
export function getPace(speed: number, isInTransition: boolean): Pace {
  if (isInTransition) return 'watched';
  if (speed === 0) return 'still';
  return speed <= MAX_WATCHED_SPEED ? 'watched' : 'fast';
}
