import type { Scenario } from '../../format/index.ts';

/**
 * The digests that these exercises had while they offered every timer. An attempt from that time may
 * need a timer that has no button today, such as a retry after a drop.
 */
const ALL_TIMERS_DIGESTS: ReadonlyMap<string, string> = new Map([
  ['course/04-dueling-proposers-exercise', 'b6e4b76f'],
  ['course/05-replicated-log-exercise', 'b1496f39'],
  ['course/06-holes-exercise', '6d192be6'],
  ['course/07-at-most-once-exercise', 'ce18f270'],
  ['course/09-stable-leader-exercise', 'e7b68f68'],
]);

/** The current scenario, offering the timers that it offered under this digest. */
export function withReleasedTimers(scenario: Scenario, id: string, digest: string): Scenario {
  if (!scenario.challenge || ALL_TIMERS_DIGESTS.get(id) !== digest) return scenario;
  const { timers: _timers, ...challenge } = scenario.challenge;
  return { ...scenario, challenge };
}

/** Such an attempt is saved and shared under its old digest, so that it keeps its timers. */
export function findAllTimersDigest({ challenge }: Scenario, id: string): string | undefined {
  return challenge?.timers ? undefined : ALL_TIMERS_DIGESTS.get(id);
}
