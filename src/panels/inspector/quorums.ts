import { getInspector } from '../../cluster/inspectors';
import { isPaxosMessage } from '../../cluster/messages';
import type { MessageEvidence } from '../../protocols/protocolInspector';
import type { BranchRecords } from '../../run/history/branchRecords';
import type { RunTrace, TracedMessage } from '../../run/history/runTrace';
import { getServerContext } from '../../run/snapshot/serverView';

/** @param causes ids of the messages that `sent` causally depends on */
export function getMessageEvidence(
  sent: TracedMessage,
  causes: ReadonlySet<number>,
  trace: RunTrace,
  records: BranchRecords,
): MessageEvidence {
  const snapshot = records.snapshotAt(sent.sentEventIndex);
  const evidence =
    snapshot &&
    isPaxosMessage(sent.message) &&
    getInspector(snapshot.protocol).getMessageEvidence?.(sent, {
      messages: trace.messages,
      causes: getMessagesByIds(causes, trace),
      sender: getServerContext(snapshot, sent.from),
      explanationsAt: (eventIndex) => records.recordAt(eventIndex)?.explanations ?? [],
    });
  return evidence || { quorums: [] };
}

/** Oldest first. */
export function getMessagesByIds(ids: ReadonlySet<number>, trace: RunTrace): TracedMessage[] {
  return [...ids].sort((a, b) => a - b).flatMap((id) => trace.messages[id - 1] ?? []);
}
