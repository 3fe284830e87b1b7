import { getPresenter } from '../../cluster/presenters';
import { ALL_SERVER_ROLES } from '../../paxos/presenterHelpers';
import type { ServerRole } from '../../paxos/viewModels';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getServerData } from './logCells';

/**
 * All roles, unless the protocol separates them. For a crashed server they are read from its disk.
 */
export function getServerRoles(snapshot: Snapshot, server: Address): readonly ServerRole[] {
  const data = getServerData(snapshot, server);
  return (data && getPresenter(snapshot.protocol).getRoles?.(data)) ?? ALL_SERVER_ROLES;
}
