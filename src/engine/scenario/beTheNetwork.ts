import { getProtocol } from '#protocols/registry/protocols';
import type { Scenario } from './format';

export const BE_THE_NETWORK_TITLE = 'Be the network';

/** The numbers of servers that it can be played with. */
export const BE_THE_NETWORK_SIZES: readonly number[] = [3, 5];

/**
 * Whether the user decides who proposes and which message arrives. Only the key turns this on.
 * A recording or a lesson that was made from such a run inherits the key, but is played by its
 * script, unless `resumeNetworkRun` turns that into clicks.
 */
export function isBeTheNetwork({ playback, cluster, script, challenge }: Scenario): boolean {
  if (playback?.beTheNetwork !== true || script.length > 0 || challenge) return false;
  const { protocol, peers, clerks, delivery } = cluster;
  const hasOneValue = clerks === 0 && !getProtocol(protocol).hasLeader;
  return hasOneValue && delivery === 'manual' && BE_THE_NETWORK_SIZES.includes(peers);
}
