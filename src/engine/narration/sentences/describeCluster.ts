import type { ClusterSettings } from '#protocols/api/settings';
import { pluralize } from '#protocols/shared/ruleText';

export function describeCluster({
  peers,
  clerks,
}: Pick<ClusterSettings, 'peers' | 'clerks'>): string {
  if (clerks === 0) return `${pluralize(peers, 'server')}, and nothing has happened yet.`;
  return `${peers === 1 ? 'One server keeps' : `${peers} servers replicate`} a key/value store.`;
}
