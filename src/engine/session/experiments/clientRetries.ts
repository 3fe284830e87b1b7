/* A script decides when its clients retry, so that no retry crosses the rounds that its captions are about. */

import { getProtocol } from '#protocols/registry/protocols';
import { CLERK_RETRY_TIMER } from '#protocols/shared/kv/clerkRules';
import type { ClerkName, ClusterSettings, PeerName } from '../../scenario/format/index.ts';
import { haveApplied } from './conditions.ts';
import { deliverBroadcast, deliverReplies, type ScriptBuilder } from './scriptBuilder.ts';

/** The cluster with a retry timer that outlasts a script. */
export const withPatientClients = (cluster: ClusterSettings): ClusterSettings => ({
  ...cluster,
  timers: { ...cluster.timers, clerkRetry: 800 },
});

/** The cluster with patient clients in Multi-Paxos, where only its client proposes a request again that has lost its slot. */
export const withScriptedRetries = (cluster: ClusterSettings): ClusterSettings =>
  getProtocol(cluster.protocol).commandRole === 'leader' ? withPatientClients(cluster) : cluster;

export function retry(script: ScriptBuilder, clerk: ClerkName): void {
  script.add('fire', { peer: clerk, timer: CLERK_RETRY_TIMER });
}

/**
 * C1's retry, which Multi-Paxos's leader gets chosen in slot 2 and all servers apply. The messages
 * are delivered early, because the next heartbeat replies let the leader clear the contested slot 1.
 */
export function retryInSecondSlot(script: ScriptBuilder, leader: PeerName): void {
  const followers = script.servers.filter((server) => server !== leader);
  script.add('run', { ms: 1 });
  retry(script, 'C1');
  script.add('deliver', { kind: 'request', from: 'C1', to: leader, nth: 1 });
  deliverBroadcast(script, { kind: 'p2a', from: leader, seq: 2 }, followers);
  deliverReplies(script, { kind: 'p2b', to: leader, seq: 2 }, followers);
  script.add('deliver', { kind: 'reply', from: leader, to: 'C1', nth: 1 });
  script.add('fire', { peer: leader, timer: 'heartbeat' });
  script.waitFor(...haveApplied(script.servers, 2));
}
