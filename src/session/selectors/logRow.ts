import { getNodeKvState } from '../../cluster/serverQueries';
import type { ClusterSettings } from '../../cluster/settings';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { LogRowView } from '../../paxos/viewModels';
import { getPresenter } from '../../protocols/presenters';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import { getLogCell } from './logCells';
import { getLogProgress } from './logMarkers';
import { getServerContext } from './serverView';

interface LogRowOptions {
  /** The slots to make cells for. */
  readonly slots: readonly number[];
  readonly labels: ProtocolLabels;
  readonly settings: ClusterSettings;
}

export function getLogRow(
  snapshot: Snapshot,
  server: Address,
  { slots, labels, settings }: LogRowOptions,
): LogRowView {
  const { log } = getPresenter(snapshot.protocol);
  const context = getServerContext(snapshot, server);
  const node = findServer(snapshot.world, server);
  return {
    server,
    status: context.status,
    cells: slots.map((slot) => getLogCell(snapshot, server, slot)),
    progress: getLogProgress(snapshot, server),
    markers: log.getMarkers(labels),
    store: node ? getNodeKvState(node) : null,
    ...log.describeGarbageCollection(context, settings),
  };
}
