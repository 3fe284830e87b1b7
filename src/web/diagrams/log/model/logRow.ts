import type { Snapshot } from '#engine/scenario/run';
import { getLatestConfiguration } from '#engine/snapshot/configurations';
import { getLogProgress } from '#engine/snapshot/logMarkers';
import { getServerRoles } from '#engine/snapshot/serverRoles';
import { getServerContext } from '#engine/snapshot/serverView';
import type { ClusterSettings } from '#protocols/api/settings';
import { getPresenter } from '#protocols/registry/presenters';
import { getNodeKvState } from '#protocols/registry/serverQueries';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { LogRowView, ServerRole } from '#protocols/shared/viewModels';
import type { Address } from '#simulator/address';
import { findServer } from '#simulator/world';

interface LogRowOptions {
  readonly labels: ProtocolLabels;
  readonly settings: ClusterSettings;
}

const holdsLog = (roles: readonly ServerRole[]): boolean => roles.some((role) => role !== 'leader');

/**
 * Returns the roles to show for a server in the log. A spare server is listed as an acceptor once a
 * configuration includes it, although it starts that role only when a leader first contacts it.
 */
function getListedRoles(snapshot: Snapshot, server: Address): readonly ServerRole[] {
  const roles = getServerRoles(snapshot, server);
  const isNamed =
    roles.length === 0 && getLatestConfiguration(snapshot)?.acceptors.includes(server);
  return isNamed ? ['acceptor'] : roles;
}

export function getLogRow(
  snapshot: Snapshot,
  server: Address,
  { labels, settings }: LogRowOptions,
): LogRowView {
  const { log, leader } = getPresenter(snapshot.protocol);
  const context = getServerContext(snapshot, server);
  const node = findServer(snapshot.world, server);
  const roles = getListedRoles(snapshot, server);
  return {
    server,
    status: context.status,
    roles,
    progress: getLogProgress(snapshot, server),
    promised: leader?.getLeaderView(context).adopted ?? null,
    markers: log
      .getMarkers(labels)
      .filter(({ role }) => (role ? roles.includes(role) : holdsLog(roles))),
    store: node && roles.includes('replica') ? getNodeKvState(node) : null,
    ...log.describeGarbageCollection(context, settings),
  };
}
