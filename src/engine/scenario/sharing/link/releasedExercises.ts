import type { Scenario } from '../../format/index.ts';

/**
 * Maps the id of an exercise to the digest that it had in releases where every timer had a button.
 * A student's attempt from such a release may need a timer that has no button today, such as a
 * retry after a drop.
 */
const ALL_TIMERS_DIGESTS: ReadonlyMap<string, string> = new Map([
  ['course/04-dueling-proposers-exercise', 'b6e4b76f'],
  ['course/05-replicated-log-exercise', 'b1496f39'],
  ['course/06-holes-exercise', '6d192be6'],
  ['course/07-at-most-once-exercise', 'ce18f270'],
  ['course/09-stable-leader-exercise', 'e7b68f68'],
]);

/**
 * Returns the exercise with a button for every timer if `digest` comes from a release in which it
 * had them all. Otherwise it returns the scenario unchanged.
 */
export function withReleasedTimers(scenario: Scenario, id: string, digest: string): Scenario {
  if (!scenario.challenge || ALL_TIMERS_DIGESTS.get(id) !== digest) return scenario;
  const { timers: _timers, ...challenge } = scenario.challenge;
  return { ...scenario, challenge };
}

/**
 * Returns an exercise's old digest if it was opened from a release in which every timer had a
 * button. The student's attempt is saved and shared under that digest, so that it keeps all its
 * timer buttons.
 */
export function findAllTimersDigest({ challenge }: Scenario, id: string): string | undefined {
  return challenge?.timers ? undefined : ALL_TIMERS_DIGESTS.get(id);
}
