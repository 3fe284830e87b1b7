import { getServerState } from '../../cluster/world';
import type { DurablePmmcServer } from '../../protocols/pmmc/server';
import { PROTOCOL_TRAITS } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getServerData } from './logCells';

export type ServerRole = 'replica' | 'leader' | 'acceptor';

export const ALL_SERVER_ROLES: readonly ServerRole[] = ['replica', 'leader', 'acceptor'];

/**
 * All roles, unless the protocol separates them. For a crashed server they are read from its disk.
 */
export function getServerRoles(snapshot: Snapshot, server: Address): readonly ServerRole[] {
  const serverData =
    PROTOCOL_TRAITS[snapshot.protocol].hasSeparateRoles && getServerData(snapshot, server);
  return serverData
    ? ALL_SERVER_ROLES.filter((role) => (serverData as DurablePmmcServer)[role])
    : ALL_SERVER_ROLES;
}

/** Returns all roles for a crashed server. */
export const getServerRolesIfUp = (snapshot: Snapshot, server: Address): readonly ServerRole[] =>
  getServerState(snapshot.world, server) ? getServerRoles(snapshot, server) : ALL_SERVER_ROLES;

/** "acceptor", "replica, leader" or "spare"; empty for a server with all roles. */
export const formatServerRoles = (roles: readonly ServerRole[]): string =>
  roles.length === ALL_SERVER_ROLES.length ? '' : roles.join(', ') || 'spare';
