import { LAZY_CHECKS, needsAllChecks } from '../check/properties/lookup';
import { LAZY_KV_SERVICE } from '../paxos/kv';
import { loadProtocol } from '../protocols/registry';
import type { ClusterSettings } from './format';

/** Loads the code needed to simulate and check this kind of cluster. */
export async function loadClusterCode({
  protocol,
  clerks,
}: Pick<ClusterSettings, 'protocol' | 'clerks'>): Promise<void> {
  await Promise.all([
    loadProtocol(protocol),
    clerks > 0 && LAZY_KV_SERVICE.load(),
    needsAllChecks(protocol, clerks > 0) && LAZY_CHECKS.load(),
  ]);
}
