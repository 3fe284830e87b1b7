import type { Address } from '#simulator/address';
import { getConfigurationAt } from './configuration.ts';
import { updateReplicaProgress } from './garbageCollection.ts';
import type { ProgressMessage } from './messages.ts';
import { explainRule } from './ruleFacts.ts';
import {
  notifyCommanders,
  type PmmcRouter,
  runAcceptor,
  runLeader,
  runReplica,
  runScout,
} from './runRoles.ts';

/** Passes a replica's progress report to every role on this server that uses it. */
export function receiveProgress(router: PmmcRouter, from: Address, message: ProgressMessage): void {
  const { replicas, progress } = router.server;
  const { slotOut, configurations } = message;
  const highest = progress[replicas.indexOf(from)] ?? 1;
  runReplica(router, { type: 'PROGRESS', from, highest, ...message });
  router.server = {
    ...router.server,
    progress: updateReplicaProgress(progress, replicas, from, slotOut),
  };
  if (router.settings.improvements.includes('clearing')) collectGarbage(router, message);
  if (!configurations) return;
  // Earlier configurations have nothing left to decide, and their acceptors may be switched off.
  const { since } = getConfigurationAt(configurations, slotOut);
  for (const scout of router.server.scouts)
    runScout(router, scout, { type: 'RECONFIGURED', since });
  notifyCommanders(router, 1, since - 1);
}

function collectGarbage(router: PmmcRouter, report: ProgressMessage): void {
  const { acceptor, leader } = router.server;
  const bound = router.serverRules.getGcBound(router.server, report, router.settings);
  const cleared = Math.max(acceptor?.context.cleared ?? 0, leader?.context.cleared ?? 0);
  if (bound <= cleared || !(acceptor || leader)) return;
  router.effects.push(explainRule('acceptor.clearLog', { first: cleared + 1, last: bound }));
  runAcceptor(router, { type: 'CLEAR', bound });
  runLeader(router, { type: 'CLEAR', bound });
  notifyCommanders(router, 1, bound);
}
