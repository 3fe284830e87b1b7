import type { BranchRecords } from '#engine/history/branchRecords';
import type { RunTrace, TracedMessage } from '#engine/history/runTrace';
import { getServerContext } from '#engine/snapshot/serverView';
import type { MessageEvidence } from '#protocols/api/protocolInspector';
import { getInspector } from '#protocols/registry/inspectors';
import { isPaxosMessage } from '#protocols/registry/messages';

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
