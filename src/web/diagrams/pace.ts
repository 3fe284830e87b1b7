/** How a run is moving: not at all, slowly enough for an animation to be followed, or faster. */
type Pace = 'still' | 'watched' | 'fast';

/**
 * The highest playback speed at which changes are animated. Above it, the next change would come
 * before an animation has ended.
 */
const MAX_WATCHED_SPEED = 0.05;

/**
 * Classifies how fast a run is playing, which decides whether the diagrams animate their changes.
 * @param speed the playback speed, or 0 while playback is paused
 * @param isInTransition whether an animated jump between two positions of the run is playing
 */
export function getPace(speed: number, isInTransition: boolean): Pace {
  if (isInTransition) return 'watched';
  if (speed === 0) return 'still';
  return speed <= MAX_WATCHED_SPEED ? 'watched' : 'fast';
}
