import { getServerRoles } from '../../run/snapshot/serverRoles';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';

/** When roles are on separate servers, only replicas accept commands. */
export const acceptsCommands = (snapshot: Snapshot, server: Address): boolean =>
  getServerRoles(snapshot, server).includes('replica');

/** Returns `preferred` if it accepts commands, otherwise a replica (a running one if possible). */
export function pickCommandServer(snapshot: Snapshot, preferred: Address): Address {
  if (acceptsCommands(snapshot, preferred)) return preferred;
  const replicas = snapshot.world.nodes.filter(({ address }) => acceptsCommands(snapshot, address));
  return (replicas.find(({ status }) => status === 'up') ?? replicas[0])?.address ?? preferred;
}
