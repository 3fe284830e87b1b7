import { useMemo } from 'react';
import { useActions, useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { capitalize } from '../../paxos/protocolLabels';
import { getReplicaViews, type ReplicaView } from '../../session/selectors/keyValue';
import { formatAddress } from '../../sim/address';
import { useHighlightedCall } from './useHighlightedCall';

/** For each replica: its last applied slot, the slot it waits for, and its store. */
export function ReplicaTable() {
  const snapshot = useSession((state) => state.snapshot);
  const { first, applied } = useProtocolTerms();
  const replicas = useMemo(() => getReplicaViews(snapshot), [snapshot]);
  return (
    <table className="kv-replicas">
      <thead>
        <tr>
          <th scope="col">Replica</th>
          <th scope="col">{capitalize(applied)}</th>
          <th scope="col">Map</th>
        </tr>
      </thead>
      <tbody>
        {replicas.map((replica) => (
          <ReplicaRow key={replica.server} replica={replica} first={first} />
        ))}
      </tbody>
    </table>
  );
}

/** @param first the number of the log's first slot */
function ReplicaRow({ replica, first }: { replica: ReplicaView; first: number }) {
  const { server, down, applied, waitsFor, entries } = replica;
  const select = useActions('select');
  const highlightedCall = useHighlightedCall();
  return (
    <tr className={down ? 'kv-down' : undefined} data-server={server}>
      <th scope="row">
        <span className="kv-edge" data-server={server} aria-hidden="true" />
        {formatAddress(server)}
      </th>
      <td>
        <span className="kv-applied">{applied < first ? '–' : applied}</span>
        {waitsFor && (
          <button
            type="button"
            className={waitsFor.hole ? 'kv-waits kv-waits-hole' : 'kv-waits'}
            onClick={() => select({ kind: 'cell', server, seq: waitsFor.seq })}
          >
            waits for {waitsFor.hole ? 'the hole ' : ''}
            {waitsFor.seq}
          </button>
        )}
      </td>
      <td>
        {entries.length === 0 && <span className="kv-empty">empty</span>}
        {entries.map(([key, value]) => (
          <span
            key={key}
            className="kv-entry mono"
            data-lit={highlightedCall?.key === key || undefined}
            title={`${key} = ${value}`}
          >
            <b>{key}</b>={truncateStart(value)}
          </span>
        ))}
      </td>
    </tr>
  );
}

const MAX_VALUE_LENGTH = 18;

/** Keeps the end of a long value, because that is where appends show. */
function truncateStart(value: string): string {
  return value.length <= MAX_VALUE_LENGTH ? value : `…${value.slice(-MAX_VALUE_LENGTH)}`;
}
