import { getAcceptorsAt, getConfigurations } from '#protocols/registry/members';
import { getProtocol } from '#protocols/registry/protocols';
import { majoritySize } from '#protocols/shared/quorum';
import type { Address } from '#simulator/address';
import { getSlotFacts } from '../safety/recordFacts';
import type { Snapshot } from '../scenario/run';
import { getPartitionGroups } from './partitionGroups';

interface CurrentAcceptors {
  readonly acceptors: readonly Address[];
  readonly majority: number;
}

/** The acceptors of the first slot in which nothing is chosen yet. */
export function getCurrentAcceptors({ world, facts, protocol }: Snapshot): CurrentAcceptors {
  let slot: number = getProtocol(protocol).first;
  // From the last reconfiguration on, every slot has the same acceptors, so the rest of the log need not be read.
  const last = getConfigurations(world).at(-1);
  const isChosen = (): boolean => getSlotFacts(facts, slot).chosen.length > 0;
  while (last && slot < last.since && isChosen()) slot++;
  const acceptors = last && isChosen() ? last.acceptors : getAcceptorsAt(world, slot);
  return { acceptors, majority: majoritySize(acceptors.length) };
}

/** A server is cut off if the acceptors that it reaches are no majority. */
export function isCutOff(snapshot: Snapshot, reaches: (acceptor: Address) => boolean): boolean {
  const { acceptors, majority } = getCurrentAcceptors(snapshot);
  return acceptors.filter(reaches).length < majority;
}

/** The servers that a partition cuts off, even if all servers on their side are up. */
export function getCutOffByPartition(snapshot: Snapshot): readonly Address[] {
  const groups = getPartitionGroups(snapshot.world) ?? [];
  return groups.filter((group) => isCutOff(snapshot, (one) => group.includes(one))).flat();
}
