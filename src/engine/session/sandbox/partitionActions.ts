import type { ClusterWorld } from '#protocols/api/world';
import { isLeading } from '#protocols/registry/serverQueries';
import { type Address, formatAddress } from '#simulator/address';
import { getPartitionCuts, isLinkCut } from '#simulator/links';
import type { CutLink } from '#simulator/world';
import { getPartitionGroups } from '../../snapshot/partitionGroups.ts';
import type { Session } from '../session.ts';

/**
 * The names of the sides in the partition form. If a partition has more groups, the extra ones are
 * shown as part of the last side.
 */
export const SIDE_NAMES = ['A', 'B', 'C'] as const;

/** The side number of each server, in order; all 0 if there is no partition. */
function getPartitionSides(world: ClusterWorld): readonly number[] {
  const groups = getPartitionGroups(world);
  return world.nodes.map(({ address }) =>
    Math.min(groups?.findIndex((group) => group.includes(address)) ?? 0, SIDE_NAMES.length - 1),
  );
}

/**
 * Returns the side on which the partition form initially puts each server. That is the current
 * partition or, if there is none, one that cuts off the largest possible minority, including the
 * leader.
 */
export function suggestPartitionSides(world: ClusterWorld): readonly number[] {
  const sides = getPartitionSides(world);
  if (new Set(sides).size > 1) return sides;
  const leads = ({ state }: ClusterWorld['nodes'][number]): number =>
    Number(state !== null && isLeading(state));
  const size = Math.max(1, Math.floor((sides.length - 1) / 2));
  const minority = world.nodes.toSorted((a, b) => leads(a) - leads(b)).slice(-size);
  return world.nodes.map((node) => Number(minority.includes(node)));
}

/**
 * Returns the side of the partition that a client is on, which is the only side whose servers it
 * can reach. Returns null if it can reach several sides, or none.
 */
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
 * Applies the partition form: it replaces the partition that the form showed, and keeps every other
 * cut link. Returns an error message if all servers are on one side, and null otherwise.
 * @param clientSides the side of each client. A client without a side can reach every server.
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
  const { world } = session.store.getState().snapshot;
  const shown = getPartitionSides(world);
  const getShownSide = (node: Address): number | null =>
    shown[node - 1] ?? findClientSide(world, shown, node);
  const others = world.cuts.filter(({ from, to }) => {
    const [one, other] = [from, to].map(getShownSide);
    return one === other || one === null || other === null;
  });
  const label = groups.map((group) => group.map(formatAddress).join(' ')).join(' | ');
  partitionNetwork(session, groups, others, `Partition: ${label}.`);
  return null;
}

/** Partitions a server from all the other servers. Links that are already cut stay cut. */
export function isolateServer(session: Session, server: Address): void {
  const { world } = session.store.getState().snapshot;
  const sides = getPartitionGroups(world) ?? [world.nodes.map(({ address }) => address)];
  const others = sides.map((side) => side.filter((address) => address !== server));
  const groups = [...others.filter((side) => side.length > 0), [server]];
  const description = `Cut ${formatAddress(server)} off from all others.`;
  partitionNetwork(session, groups, world.cuts, description);
}

/**
 * Partitions the network into `groups` while keeping the cut links in `kept`. A `partition` event
 * replaces all cuts, so those links are cut again as part of the same undo step.
 */
function partitionNetwork(
  session: Session,
  groups: readonly (readonly Address[])[],
  kept: readonly CutLink[],
  description: string,
): void {
  const cuts = getPartitionCuts(session.store.getState().snapshot.world, groups);
  const again = kept.filter(({ from, to }) => !isLinkCut(cuts, from, to));
  session.actions.performAll(
    [{ type: 'partition', groups }, ...again.map((link) => ({ type: 'cut', link }) as const)],
    description,
  );
}

function addressesOn(sides: readonly number[], side: number): Address[] {
  return sides.flatMap((s, i) => (s === side ? [i + 1] : []));
}
