import type { ClusterSettings } from '#engine/scenario/format/index';
import { createPreludeWorld } from '#engine/scenario/prelude';
import { getClusterKernel } from '#protocols/registry/kernels';
import { getProtocolOf } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import type { FoundPrelude } from './searchPrelude.ts';

/** Long enough for a candidate's prepares to arrive, and for the picture to show whose timer ran out. */
const HEAD_START_MICROS = 25_000;

/**
 * Chooses a seed with which this server times out well before the others. Every server then waits
 * for its whole timeout, so the picture draws no wait that is shorter than the configured range.
 */
export function* withFirstTimeout(
  { cluster, prelude }: FoundPrelude,
  successor: Address,
): Generator<void, FoundPrelude> {
  for (let { seed } = cluster; ; seed++) {
    const seeded = { ...cluster, seed };
    if (timesOutFirst(seeded, successor)) return { cluster: seeded, prelude };
    yield;
  }
}

/** A prelude takes no time, so its servers' waits are those of a cluster that has just started. */
function timesOutFirst(cluster: ClusterSettings, successor: Address): boolean {
  const kernel = getClusterKernel(cluster);
  // Without links, no server hears of another's campaign, so each times out by itself.
  let { world } = kernel.step(createPreludeWorld(cluster), {
    type: 'partition',
    groups: [],
    at: 0,
  });
  let firstAt: number | null = null;
  for (let event = kernel.next(world); event; event = kernel.next(world)) {
    if (firstAt !== null && event.at > firstAt + HEAD_START_MICROS) return true;
    world = kernel.step(world, event).world;
    const candidates = world.nodes.filter(
      ({ state }) => state && getProtocolOf(state).getCampaign(state),
    );
    if (candidates.some(({ address }) => address !== successor)) return false;
    if (candidates.length > 0) firstAt ??= event.at;
  }
  return false;
}
