import type { ClusterWorld } from '#protocols/api/world';
import { isLeading } from '#protocols/registry/serverQueries';
import { type Address, formatAddress } from '#simulator/address';
import { isLinkCut } from '#simulator/links';
import { getPartitionGroups } from '../../snapshot/partitionGroups';
import type { Session } from '../session';

/** The side number of each server, in order; all 0 if there is no partition. */
function getPartitionSides(world: ClusterWorld): readonly number[] {
  const groups = getPartitionGroups(world);
  return world.nodes.map(
    ({ address }) => groups?.findIndex((group) => group.includes(address)) ?? 0,
  );
}

/** The current partition or, if there is none, one that cuts off the largest minority, with the leader in it. */
export function suggestPartitionSides(world: ClusterWorld): readonly number[] {
  const sides = getPartitionSides(world);
  if (new Set(sides).size > 1) return sides;
  const leads = ({ state }: ClusterWorld['nodes'][number]): number =>
    Number(state !== null && isLeading(state));
  const size = Math.max(1, Math.floor((sides.length - 1) / 2));
  const minority = world.nodes.toSorted((a, b) => leads(a) - leads(b)).slice(-size);
  return world.nodes.map((node) => Number(minority.includes(node)));
}

/** The side of the only servers that a client can reach; null if it reaches several sides. */
export function findClientSide(
  { nodes, cuts }: ClusterWorld,
  sides: readonly number[],
  client: Address,
): number | null {
  const reached = nodes.filter(({ address }) => !isLinkCut(cuts, client, address));
  const [side = null, other] = new Set(reached.map(({ address }) => sides[address - 1]));
  return other === undefined ? side : null;
}

/**
 * Returns an error message if all servers are on one side, otherwise null.
 * @param clientSides a client without a side reaches every server
 */
export function submitPartition(
  session: Session,
  sides: readonly number[],
  clientSides: ReadonlyMap<Address, number> = new Map(),
): string | null {
  const getClients = (side: number): Address[] =>
    [...clientSides.keys()].filter((client) => clientSides.get(client) === side);
  const groups = [...new Set([...sides, ...clientSides.values()])]
    .sort()
    .map((side) => [...addressesOn(sides, side), ...getClients(side)]);
  if (new Set(sides).size === 1)
    return 'Move at least one server to another side. To reconnect them, heal the network.';
  partitionNetwork(session, groups);
  return null;
}

export function partitionNetwork(
  session: Session,
  groups: readonly (readonly Address[])[],
): boolean {
  const label = groups.map((group) => group.map(formatAddress).join(' ')).join(' | ');
  const description = groups.length > 1 ? `Partition: ${label}.` : 'Reconnected all servers.';
  return session.actions.perform({ type: 'partition', groups }, description);
}

function addressesOn(sides: readonly number[], side: number): Address[] {
  return sides.flatMap((s, i) => (s === side ? [i + 1] : []));
}
