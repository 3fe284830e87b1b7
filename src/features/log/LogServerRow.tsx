import { EarOff, Pause, Unplug } from 'lucide-react';
import { SERVER_COMMANDS } from '../../page/commands/clusterCommands';
import { CommandContextMenu } from '../../page/components/CommandContextMenu';
import { useSession } from '../../page/hooks/useSession';
import { getLogCellKey } from '../../session/selectors/highlight';
import { getLogCell } from '../../session/selectors/logCells';
import {
  formatLogMarkerLabel,
  getLogMarkers,
  getLogProgress,
  getProposalWindow,
} from '../../session/selectors/logMarkers';
import { formatAddress } from '../../sim/address';
import { findServer } from '../../sim/world';
import { describeLogCell } from './describeLogCell';
import { FROZEN_COLUMN_COUNT } from './gridLayout';
import { LogBounds } from './LogBounds';
import { LogCell } from './LogCell';
import { getRowAriaProps, type LogRowProps } from './rowProps';

interface LogServerRowProps extends LogRowProps {
  readonly server: number;
}

/** One server's state in every slot. */
export function LogServerRow({
  server,
  row,
  columns,
  count,
  terms,
  roving,
  highlights,
  selection,
}: LogServerRowProps) {
  const snapshot = useSession((state) => state.snapshot);
  const observer = useSession((state) => state.preferences.observer);
  const node = findServer(snapshot.world, server);
  const bounds = getLogProgress(snapshot, server);
  const name = formatAddress(server);
  const statusLabel = [name, ...conditions(node)].join(', ');
  return (
    <CommandContextMenu title={name} actions={SERVER_COMMANDS} target={server}>
      <div className="log-row" {...getRowAriaProps(row)} data-status={node?.status}>
        <div className="log-frozen" role="presentation" data-server={server}>
          <div
            className="log-name"
            data-lit={getServerHighlight(highlights, server)}
            style={{ borderInlineStartColor: `var(--server-${server})` }}
            title={statusLabel}
            {...roving.props(row, 0, statusLabel, {
              role: 'rowheader',
              selected: selection?.kind === 'server' && selection.server === server,
            })}
          >
            {name}
            {node?.status === 'crashed' && <Unplug className="log-glyph" aria-hidden="true" />}
            {node?.status === 'paused' && <Pause className="log-glyph" aria-hidden="true" />}
            {node?.deaf && <EarOff className="log-glyph" aria-hidden="true" />}
          </div>
          {getLogMarkers(snapshot.protocol, terms).map((marker, i) => {
            const label = formatLogMarkerLabel(name, marker, bounds[marker.of]);
            return (
              <div key={marker.of} className="log-number" {...roving.props(row, i + 1, label)}>
                {bounds[marker.of] ?? '–'}
              </div>
            );
          })}
        </div>
        <div
          className="log-lane"
          role="presentation"
          style={{ inlineSize: `calc(var(--log-column) * ${count})` }}
        >
          {columns.map((column) => {
            const seq = terms.first + column;
            const full = getLogCell(snapshot, server, seq);
            const cell = observer ? full : { ...full, unseen: null };
            const selected =
              selection?.kind === 'cell' && selection.server === server && selection.seq === seq;
            return (
              <LogCell
                key={seq}
                cell={cell}
                column={column}
                highlight={getCellHighlight(highlights, server, seq)}
                gridProps={roving.props(
                  row,
                  FROZEN_COLUMN_COUNT + column,
                  describeLogCell(cell, terms),
                  {
                    selected,
                  },
                )}
              />
            );
          })}
          <LogBounds {...bounds} first={terms.first} window={getProposalWindow(snapshot, server)} />
        </div>
      </div>
    </CommandContextMenu>
  );
}

function conditions(
  node: { readonly status: string; readonly deaf: boolean } | undefined,
): string[] {
  return [...(node && node.status !== 'up' ? [node.status] : []), ...(node?.deaf ? ['deaf'] : [])];
}

function getServerHighlight(
  { hover, selection }: LogRowProps['highlights'],
  server: number,
): 'hover' | 'selection' | undefined {
  if (hover.servers.has(server)) return 'hover';
  return selection.servers.has(server) ? 'selection' : undefined;
}

function getCellHighlight(
  { hover, selection }: LogRowProps['highlights'],
  server: number,
  seq: number,
): 'hover' | 'selection' | undefined {
  const key = getLogCellKey(server, seq);
  if (hover.cells.has(key)) return 'hover';
  return selection.cells.has(key) ? 'selection' : undefined;
}
