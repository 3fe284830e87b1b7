import { explain } from './ruleFacts';
import type { Address } from '../../sim/address';
import { getConfigurationAt } from './configuration';
import { clearableIn, getGcBound, updateReplicaProgress } from './garbageCollection';
import type { ProgressMessage } from './messages';
import {
  type PmmcRouter,
  runAcceptor,
  runLeader,
  runReplica,
  runScout,
  tellCommanders,
} from './runRoles';

/** Passes a replica's progress report to every role on this server that has a use for it. */
export function receiveProgress(desk: PmmcRouter, from: Address, message: ProgressMessage): void {
  const { replicas, progress } = desk.server;
  const { slotOut, configurations } = message;
  const highest = progress[replicas.indexOf(from)] ?? 1;
  runReplica(desk, { type: 'PROGRESS', from, highest, ...message });
  desk.server = {
    ...desk.server,
    progress: updateReplicaProgress(progress, replicas, from, slotOut),
  };
  if (desk.settings.improvements.includes('clearing')) collectGarbage(desk, message);
  if (!configurations) return;
  // Earlier configurations have nothing left to decide, and their acceptors may be switched off.
  const { since } = getConfigurationAt(configurations, slotOut);
  for (const scout of desk.server.scouts) runScout(desk, scout, { type: 'RECONFIGURED', since });
  tellCommanders(desk, 1, since - 1);
}

function collectGarbage(desk: PmmcRouter, { slotOut, configurations }: ProgressMessage): void {
  const { progress, acceptor, leader, servers } = desk.server;
  const bound = configurations
    ? clearableIn(progress, configurations, slotOut)
    : getGcBound(progress, desk.settings.roles.acceptors?.length ?? servers.length);
  const cleared = Math.max(acceptor?.context.cleared ?? 0, leader?.context.cleared ?? 0);
  if (bound <= cleared || !(acceptor || leader)) return;
  desk.effects.push(explain('acceptor.clearLog', { first: cleared + 1, last: bound }));
  runAcceptor(desk, { type: 'CLEAR', bound });
  runLeader(desk, { type: 'CLEAR', bound });
  tellCommanders(desk, 1, bound);
}
