import type { ClusterSettings } from '#engine/scenario/format/index';
import { createPreludeWorld } from '#engine/scenario/prelude';
import { getClusterKernel } from '#protocols/registry/kernels';
import { getProtocolOf } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import type { FoundPrelude } from './searchPrelude.ts';

/**
 * How much earlier than all others the chosen server must time out. This is long enough for its
 * prepares to arrive, and for the timeline to show whose timer ran out.
 */
const HEAD_START_MICROS = 25_000;

/**
 * Chooses a random seed with which `successor` times out well before the other servers. Firing its
 * timer early would also work, but the timeline would then show a wait that is shorter than the
 * configured range.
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

/**
 * Whether `successor` times out well before the other servers with these settings. This is tested
 * on a cluster that has just started. The real run has the same timeouts, because the steps that
 * set up its log take no time.
 */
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
