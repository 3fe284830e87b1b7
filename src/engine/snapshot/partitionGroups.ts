import type { ClusterWorld } from '#protocols/api/world';
import type { Address } from '#simulator/address';
import { isLinkCut } from '#simulator/links';

/**
 * The sides of a partition: groups of servers between which every link is cut in both directions.
 * Further links may be cut within a side. Null if there is only one side.
 */
export function getPartitionGroups(world: ClusterWorld): readonly (readonly Address[])[] | null {
  const { cuts, nodes } = world;
  if (cuts.length === 0) return null;
  const areLinked = (a: Address, b: Address): boolean =>
    !isLinkCut(cuts, a, b) || !isLinkCut(cuts, b, a);
  const unplaced = new Set(nodes.map(({ address }) => address));
  const groups: Address[][] = [];
  for (const first of unplaced) {
    const group = new Set([first]);
    for (const member of group) {
      unplaced.delete(member);
      for (const other of unplaced) if (areLinked(member, other)) group.add(other);
    }
    groups.push([...group].sort((a, b) => a - b));
  }
  return groups.length > 1 ? groups : null;
}
