import type { Address } from '#simulator/address';
import type { MembershipConfiguration } from '../api/protocol.ts';
import type { ClusterMessage, ClusterWorld } from '../api/world.ts';
import { majoritySize } from '../shared/quorum.ts';
import { getProtocolOf } from './protocols.ts';
import { getServerData } from './serverQueries.ts';

/** The servers whose votes count for a slot. */
export function getAcceptorsAt(world: ClusterWorld, slot: number): readonly Address[] {
  const known = protocolIn(world)?.getAcceptorsAt?.(world, slot);
  return known ?? world.nodes.map(({ address }) => address);
}

/**
 * Returns the cluster's membership configurations, oldest first. The list is empty if the
 * protocol's membership never changes.
 */
export function getConfigurations(world: ClusterWorld): readonly MembershipConfiguration[] {
  return protocolIn(world)?.getConfigurations?.(world) ?? [];
}

/** The configuration to which a slot belongs. Undefined if membership never changes. */
export const getConfigurationAt = (
  world: ClusterWorld,
  slot: number,
): MembershipConfiguration | undefined =>
  getConfigurations(world).findLast(({ since }) => since <= slot);

/** Whether a message belongs to phase 1 of a configuration other than this one. */
export function isOfOtherConfiguration(
  message: ClusterMessage,
  configuration: MembershipConfiguration | undefined,
): boolean {
  return configuration !== undefined && 'since' in message && message.since !== configuration.since;
}

/** Whether a reconfiguration has left a server no slot that it may lead. */
export const hasRetired = (world: ClusterWorld, server: Address): boolean =>
  protocolIn(world)?.hasRetired?.(world, server) ?? false;

export function getQuorumSizeAt(world: ClusterWorld, slot: number): number {
  return majoritySize(getAcceptorsAt(world, slot).length);
}

/**
 * Returns the protocol that the cluster's servers run, or undefined if no server has any state
 * left.
 */
function protocolIn({ nodes }: ClusterWorld) {
  for (const node of nodes) {
    const serverData = getServerData(node);
    if (serverData) return getProtocolOf(serverData);
  }
  return undefined;
}
