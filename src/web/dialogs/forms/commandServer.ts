import type { Snapshot } from '#engine/scenario/run';
import { getServerRoles } from '#engine/snapshot/serverRoles';
import type { Address } from '#simulator/address';

/**
 * Whether a server accepts proposed commands. When roles are on separate servers, only replicas do.
 */
export const acceptsCommands = (snapshot: Snapshot, server: Address): boolean =>
  getServerRoles(snapshot, server).includes('replica');

/** Returns `preferred` if it accepts commands, otherwise a replica (a running one if possible). */
export function pickCommandServer(snapshot: Snapshot, preferred: Address): Address {
  if (acceptsCommands(snapshot, preferred)) return preferred;
  const replicas = snapshot.world.nodes.filter(({ address }) => acceptsCommands(snapshot, address));
  return (replicas.find(({ status }) => status === 'up') ?? replicas[0])?.address ?? preferred;
}
