import type { Scenario } from '../format/types';

/**
 * Tells a puzzle from an exercise, which has a goal too. An exercise begins where its slides end.
 * A puzzle has no slides, and is played by changing the past of its finished run.
 */
export const isPuzzle = ({ challenge, playback, script }: Scenario): boolean =>
  challenge !== undefined &&
  playback?.slideButtons === false &&
  script.every(({ verb }) => verb !== 'say');
