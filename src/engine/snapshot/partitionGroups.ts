import type { ClusterWorld } from '#protocols/api/world';
import type { Address } from '#simulator/address';
import { isLinkCut } from '#simulator/links';

/**
 * The groups of servers that can reach each other in both directions. Null if there is no
 * partition, or if the cut links do not form a clean one.
 */
export function getPartitionGroups(world: ClusterWorld): readonly (readonly Address[])[] | null {
  if (world.cuts.length === 0) return null;
  const groups: Address[][] = [];
  for (const { address } of world.nodes) {
    const home = groups.find(
      ([first]) => first !== undefined && !isLinkCut(world.cuts, first, address),
    );
    if (home) home.push(address);
    else groups.push([address]);
  }
  const apart = (a: Address, b: Address) =>
    groups.find((group) => group.includes(a)) !== groups.find((g) => g.includes(b));
  const clean = world.nodes.every(({ address: a }) =>
    world.nodes.every(({ address: b }) => a === b || isLinkCut(world.cuts, a, b) === apart(a, b)),
  );
  return clean && groups.length > 1 ? groups : null;
}
