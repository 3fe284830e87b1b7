import type { Address } from '#simulator/address';
import type { MembershipConfiguration } from '../api/protocol';
import type { ClusterWorld } from '../api/world';
import { majoritySize } from '../shared/quorum';
import { getProtocolOf } from './protocols';
import { getServerData } from './serverQueries';

/** The servers whose votes count for a slot. */
export function getAcceptorsAt(world: ClusterWorld, slot: number): readonly Address[] {
  const known = protocolIn(world)?.getAcceptorsAt?.(world, slot);
  return known ?? world.nodes.map(({ address }) => address);
}

/** Oldest first. Empty if membership never changes. */
export function getConfigurations(world: ClusterWorld): readonly MembershipConfiguration[] {
  return protocolIn(world)?.getConfigurations?.(world) ?? [];
}

export function getQuorumSizeAt(world: ClusterWorld, slot: number): number {
  return majoritySize(getAcceptorsAt(world, slot).length);
}

/** Undefined if no server has any state left. */
function protocolIn({ nodes }: ClusterWorld) {
  for (const node of nodes) {
    const serverData = getServerData(node);
    if (serverData) return getProtocolOf(serverData);
  }
  return undefined;
}
