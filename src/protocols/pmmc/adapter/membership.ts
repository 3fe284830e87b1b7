import { getAt } from '#lib/intMap';
import type { Address } from '#simulator/address';
import { getServerData } from '../../api/serverData.ts';
import type { ClusterWorld } from '../../api/world.ts';
import { getConfigurationAt, type PmmcConfiguration } from '../configuration.ts';
import type { PmmcRecords } from '../server.ts';

/**
 * Returns the acceptors of a slot, from the configuration stored with any vote in that slot. Before
 * the first vote, it uses the log of the most advanced replica.
 */
export function getPmmcAcceptorsAt(world: ClusterWorld, slot: number): readonly Address[] {
  for (const { acceptor } of listRecords(world)) {
    const pvalue = acceptor && getAt(acceptor.context.accepted, slot);
    if (pvalue) return pvalue.configuration.acceptors;
  }
  const configurations = getPmmcConfigurations(world);
  return configurations.length > 0
    ? getConfigurationAt(configurations, slot).acceptors
    : world.nodes.map(({ address }) => address);
}

/** The configurations according to the most advanced replica. */
export const getPmmcConfigurations = (world: ClusterWorld): readonly PmmcConfiguration[] =>
  findFurthestReplica(world)?.configurations ?? [];

/**
 * Whether reconfiguration has left this server nothing to lead. That is so if it is a leader only
 * for slots that some replica has already applied.
 */
export function hasRetired(world: ClusterWorld, server: Address): boolean {
  const replica = findFurthestReplica(world);
  if (!replica) return false;
  const { configurations, slotOut } = replica;
  const current = getConfigurationAt(configurations, slotOut);
  return !configurations.some(
    ({ since, leaders }) => since >= current.since && leaders.includes(server),
  );
}

const listRecords = ({ nodes }: ClusterWorld): readonly PmmcRecords[] =>
  nodes.flatMap((node) => (getServerData(node) as PmmcRecords | null) ?? []);

function findFurthestReplica(world: ClusterWorld) {
  let furthest: { slotOut: number; configurations: readonly PmmcConfiguration[] } | null = null;
  for (const { replica } of listRecords(world))
    if (replica && replica.context.slotOut > (furthest?.slotOut ?? 0)) furthest = replica.context;
  return furthest;
}
