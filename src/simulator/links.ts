import type { Address } from './address.ts';
import type { CutLink, World } from './world.ts';

export function isLinkCut(cuts: readonly CutLink[], from: Address, to: Address): boolean {
  return cuts.some((cut) => cut.from === from && cut.to === to);
}

export function withCut(cuts: readonly CutLink[], link: CutLink): readonly CutLink[] {
  return isLinkCut(cuts, link.from, link.to) ? cuts : [...cuts, link];
}

export function withoutCut(cuts: readonly CutLink[], link: CutLink): readonly CutLink[] {
  return cuts.filter((cut) => cut.from !== link.from || cut.to !== link.to);
}

/**
 * Returns the links that a partition cuts, which are both directions between nodes in different
 * groups. A server in no group is isolated, whereas a clerk in no group reaches every server.
 * Clerks never talk to each other.
 */
export function getPartitionCuts<S, M, K>(
  world: World<S, M, K>,
  groups: readonly (readonly Address[])[],
): readonly CutLink[] {
  const groupOf = (address: Address) => groups.findIndex((group) => group.includes(address));
  const inSameGroup = (a: Address, b: Address) => groupOf(a) === groupOf(b) && groupOf(a) >= 0;
  const servers = world.nodes.map(({ address }) => address);
  const bound = world.clerks.map(({ address }) => address).filter((clerk) => groupOf(clerk) >= 0);
  const between = servers.flatMap((from) =>
    servers.filter((to) => from !== to).map((to) => ({ from, to })),
  );
  const withClerks = bound.flatMap((clerk) =>
    servers.flatMap((server) => [
      { from: clerk, to: server },
      { from: server, to: clerk },
    ]),
  );
  return [...between, ...withClerks].filter(({ from, to }) => !inSameGroup(from, to));
}
