import { useMemo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getReplicaViews, type ReplicaView } from '../../session/selectors/keyValue';

/**
 * A server's key/value service: how far it has applied, what it waits for, and its pending
 * requests.
 */
export function KvReplicaFacts({ server }: { server: number }) {
  const snapshot = useSession((state) => state.snapshot);
  const replica = useMemo(
    () => getReplicaViews(snapshot).find((view) => view.server === server),
    [snapshot, server],
  );
  const { position: slot, first, applied: word } = useProtocolTerms();
  if (!replica) return null;
  const { applied, pending, entries } = replica;
  return (
    <dl className="facts">
      <div>
        <dt>{word} up to</dt>
        <dd>{applied < first ? 'nothing' : applied}</dd>
      </div>
      <div>
        <dt>waits for</dt>
        <dd>{describeWait(replica, slot)}</dd>
      </div>
      <div>
        <dt>in hand</dt>
        <dd>{pending.length === 0 ? 'no request' : pending.join(', ')}</dd>
      </div>
      <div>
        <dt>keys</dt>
        <dd>{entries.length}</dd>
      </div>
    </dl>
  );
}

function describeWait({ waitsFor }: ReplicaView, slot: string): string {
  if (!waitsFor) return 'nothing';
  return waitsFor.hole ? `the hole at ${waitsFor.seq}` : `${slot} ${waitsFor.seq}`;
}
