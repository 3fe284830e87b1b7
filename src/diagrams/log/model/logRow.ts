import { getPresenter } from '../../../cluster/presenters';
import { getNodeKvState } from '../../../cluster/serverQueries';
import type { ProtocolLabels } from '../../../paxos/protocolLabels';
import type { LogRowView, ServerRole } from '../../../paxos/viewModels';
import type { ClusterSettings } from '../../../protocol-api/settings';
import { getLatestConfiguration } from '../../../run/snapshot/configurations';
import { getLogProgress } from '../../../run/snapshot/logMarkers';
import { getServerRoles } from '../../../run/snapshot/serverRoles';
import { getServerContext } from '../../../run/snapshot/serverView';
import type { Snapshot } from '../../../scenario/run';
import type { Address } from '../../../sim/address';
import { findServer } from '../../../sim/world';

interface LogRowOptions {
  readonly labels: ProtocolLabels;
  readonly settings: ClusterSettings;
}

const holdsLog = (roles: readonly ServerRole[]): boolean => roles.some((role) => role !== 'leader');

/** A spare is an acceptor once a configuration names it, although it starts that role only when a leader asks. */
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
