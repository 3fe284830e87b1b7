import { getPresenter } from '#protocols/registry/presenters';
import { ALL_SERVER_ROLES } from '#protocols/shared/presenterHelpers';
import type { ServerRole } from '#protocols/shared/viewModels';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';
import { getServerData } from './logCells.ts';

/**
 * Returns the roles that a server has, which is all of them unless the protocol assigns roles to
 * separate servers. For a crashed server, they are read from its disk.
 */
export function getServerRoles(snapshot: Snapshot, server: Address): readonly ServerRole[] {
  const data = getServerData(snapshot, server);
  return (data && getPresenter(snapshot.protocol).getRoles?.(data)) ?? ALL_SERVER_ROLES;
}
