import { useCallback } from 'react';
import { explainMessage } from '#engine/narration/sentences/pointingReasons';
import { getVocabulary } from '#engine/session/state/vocabulary';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { getServerView } from '#engine/snapshot/serverView';
import { explainServer } from '../diagrams/cluster/model/serverReason.ts';
import type { ClusterTarget } from '../diagrams/cluster/types.ts';
import { useSession, useSessionPart } from './useSession.ts';

/**
 * Returns a function that gives the tooltip text for a message or server in the cluster diagram.
 * @param slot the slot whose state the servers' cards show
 */
export function useClusterReasons(slot: number): (target: ClusterTarget) => string | null {
  const records = useSessionPart('record');
  const snapshot = useSession((state) => state.snapshot);
  const eventIndex = useSession((state) => state.eventIndex);
  const { messages } = useSession((state) => state.trace);
  const vocabulary = useSession(getVocabulary);
  return useCallback(
    (target) => {
      if (target.kind === 'message') {
        const message = messages[target.id - 1];
        return message ? explainMessage(records, message, eventIndex, vocabulary) : null;
      }
      const labels = getProtocolLabels(snapshot.protocol, vocabulary);
      return explainServer(getServerView(snapshot, target.server, slot), labels);
    },
    [records, snapshot, eventIndex, messages, vocabulary, slot],
  );
}
