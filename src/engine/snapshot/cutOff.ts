import type { MembershipConfiguration } from '#protocols/api/protocol';
import { getConfigurationAt, getConfigurations } from '#protocols/registry/members';
import { getProtocol } from '#protocols/registry/protocols';
import { majoritySize } from '#protocols/shared/quorum';
import type { Address } from '#simulator/address';
import { getSlotFacts } from '../safety/recordFacts.ts';
import type { Snapshot } from '../scenario/run.ts';
import { getPartitionGroups } from './partitionGroups.ts';

interface CurrentAcceptors {
  readonly acceptors: readonly Address[];
  readonly majority: number;
}

/**
 * Returns the membership configuration of the first slot in which nothing is chosen yet. Returns
 * undefined if the protocol has no reconfiguration.
 */
export function getCurrentConfiguration({
  world,
  facts,
  protocol,
}: Snapshot): MembershipConfiguration | undefined {
  let slot: number = getProtocol(protocol).first;
  // From the last reconfiguration on, every slot has the same members, so the rest of the log need not be read.
  const lastChange = getConfigurations(world).at(-1)?.since ?? slot;
  while (slot < lastChange && getSlotFacts(facts, slot).chosen.length > 0) slot++;
  return getConfigurationAt(world, slot);
}

/** The acceptors of the first slot in which nothing is chosen yet. */
export function getCurrentAcceptors(snapshot: Snapshot): CurrentAcceptors {
  const acceptors =
    getCurrentConfiguration(snapshot)?.acceptors ??
    snapshot.world.nodes.map(({ address }) => address);
  return { acceptors, majority: majoritySize(acceptors.length) };
}

/**
 * Whether a server is cut off, which means that the acceptors it can reach do not form a majority.
 * @param reaches whether the server can reach the given acceptor
 */
export function isCutOff(snapshot: Snapshot, reaches: (acceptor: Address) => boolean): boolean {
  const { acceptors, majority } = getCurrentAcceptors(snapshot);
  return acceptors.filter(reaches).length < majority;
}

/**
 * Returns the servers on the sides of a partition that have no majority of acceptors, even when all
 * their servers are up.
 */
export function getCutOffByPartition(snapshot: Snapshot): readonly Address[] {
  const groups = getPartitionGroups(snapshot.world) ?? [];
  return groups.filter((group) => isCutOff(snapshot, (one) => group.includes(one))).flat();
}
