/*
 * Helpers with which an experiment's script controls when its clients retry. This keeps retries
 * from overlapping the rounds that the captions describe.
 */

import { getProtocol } from '#protocols/registry/protocols';
import { CLERK_RETRY_TIMER } from '#protocols/shared/kv/clerkRules';
import type { ClerkName, ClusterSettings, PeerName } from '../../scenario/format/index.ts';
import { haveApplied } from './conditions.ts';
import { deliverBroadcast, deliverReplies, type ScriptBuilder } from './scriptBuilder.ts';

/**
 * Returns the cluster with a client retry timeout so long that no client retries by itself during
 * an experiment's script.
 */
export const withPatientClients = (cluster: ClusterSettings): ClusterSettings => ({
  ...cluster,
  timers: { ...cluster.timers, clerkRetry: 800 },
});

/**
 * Lengthens the client retry timeout in Multi-Paxos, so that the script decides when clients retry.
 * In that protocol, a request that has lost its slot is proposed again only if its client retries.
 * Other protocols are left unchanged.
 */
export const withScriptedRetries = (cluster: ClusterSettings): ClusterSettings =>
  getProtocol(cluster.protocol).commandRole === 'leader' ? withPatientClients(cluster) : cluster;

export function retry(script: ScriptBuilder, clerk: ClerkName): void {
  script.add('fire', { peer: clerk, timer: CLERK_RETRY_TIMER });
}

/**
 * Adds script steps in which C1 retries, the Multi-Paxos leader gets the request chosen in slot 2,
 * and all servers apply it. The messages are delivered early, because the next heartbeat replies
 * would let the leader clear the contested slot 1.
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
