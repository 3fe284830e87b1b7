import { getNodeKvState } from '../../cluster/serverQueries';
import type { ClusterSettings } from '../../cluster/settings';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { LogRowView, ServerRole } from '../../paxos/viewModels';
import { getPresenter } from '../../protocols/presenters';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import { getLogProgress } from './logMarkers';
import { getServerRoles } from './serverRoles';
import { getServerContext } from './serverView';

interface LogRowOptions {
  readonly labels: ProtocolLabels;
  readonly settings: ClusterSettings;
}

const holdsLog = (roles: readonly ServerRole[]): boolean => roles.some((role) => role !== 'leader');

export function getLogRow(
  snapshot: Snapshot,
  server: Address,
  { labels, settings }: LogRowOptions,
): LogRowView {
  const { log } = getPresenter(snapshot.protocol);
  const context = getServerContext(snapshot, server);
  const node = findServer(snapshot.world, server);
  const roles = getServerRoles(snapshot, server);
  return {
    server,
    status: context.status,
    roles,
    progress: getLogProgress(snapshot, server),
    markers: log
      .getMarkers(labels)
      .filter(({ role }) => (role ? roles.includes(role) : holdsLog(roles))),
    store: node && roles.includes('replica') ? getNodeKvState(node) : null,
    ...log.describeGarbageCollection(context, settings),
  };
}
