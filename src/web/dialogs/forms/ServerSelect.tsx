import type { ReactElement } from 'react';
import { formatStatus } from '#engine/snapshot/statusLabel';
import { formatAddress } from '#simulator/address';
import { acceptsCommands } from './commandServer.ts';
import { useSnapshotAt } from './useSnapshotAt.ts';

/** A drop-down list for choosing a server. It lists only the servers that accept commands. */
export function ServerSelect({
  server,
  eventIndex,
}: {
  readonly server: number;
  readonly eventIndex?: number | undefined;
}): ReactElement {
  const snapshot = useSnapshotAt(eventIndex);
  const nodes = snapshot.world.nodes.filter(({ address }) => acceptsCommands(snapshot, address));
  return (
    <label>
      Server
      <select name="server" defaultValue={server}>
        {nodes.map(({ address, status }) => (
          <option key={address} value={address} disabled={status !== 'up'}>
            {formatAddress(address)}
            {status === 'up' ? '' : ` (${formatStatus(status)})`}
          </option>
        ))}
      </select>
    </label>
  );
}
