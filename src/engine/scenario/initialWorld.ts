import type { ClusterWorld } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import type { ClusterSettings } from './format/index.ts';

/** The world of a cluster whose nodes have just started, with empty logs. */
export function createInitialWorld(cluster: ClusterSettings): ClusterWorld {
  const { peers, network, timers, clerks, seed, delivery, storage, broken, edition } = cluster;
  return getClusterKernel(cluster).initial({
    servers: peers,
    clerks,
    seed,
    delivery,
    keepsTime: delivery === 'manual' && edition >= 2,
    storage,
    weather: network,
    timerMs: timers,
    broken,
  });
}
