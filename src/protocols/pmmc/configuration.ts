import type { Address } from '#simulator/address';

/** The acceptors and leaders responsible for a slot. Replicas are not part of a configuration. */
export type ConfigurationMembers = {
  readonly acceptors: readonly Address[];
  readonly leaders: readonly Address[];
};

/** The members for all slots from `since` on, until another configuration takes effect. */
export type PmmcConfiguration = ConfigurationMembers & { readonly since: number };

/** Returns the configuration that governs a slot. `configurations` must be sorted oldest first. */
export function getConfigurationAt(
  configurations: readonly PmmcConfiguration[],
  slot: number,
): PmmcConfiguration {
  return (configurations.findLast(({ since }) => since <= slot) ??
    configurations[0]) as PmmcConfiguration;
}

export function hasSameMembers(a: ConfigurationMembers, b: ConfigurationMembers): boolean {
  return a.acceptors.join() === b.acceptors.join() && a.leaders.join() === b.leaders.join();
}
