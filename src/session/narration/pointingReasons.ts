import { getMessageCategory } from '../../cluster/messages';
import { renderPhrase } from '../../paxos/phrase';
import type { VocabularyName } from '../../paxos/vocabulary';
import type { BranchRecords } from '../indexes/branchRecords';
import { getMessageFateAt, type TracedMessage } from '../indexes/runTrace';
import { summarizeEvent } from './eventSummary';
import { getMessageTitleWithRoute } from './messageTitles';
import { type EventNarration, narrateSummary } from './narrator';

// What pointing at a part of the timeline says. The sentences are those of the rules that fired.

function narrateAt(
  records: BranchRecords,
  eventIndex: number,
  vocabulary: VocabularyName,
): EventNarration | null {
  const event = records.eventAt(eventIndex);
  const outcome = records.recordAt(eventIndex);
  const before = records.snapshotAt(eventIndex - 1);
  const after = records.snapshotAt(eventIndex);
  if (!event || !outcome || !before || !after) return null;
  return narrateSummary(summarizeEvent(event, outcome, before, after), vocabulary);
}

/** Why a server acted as it did in an event. An acceptor's answer comes first, since a mark stands for that. */
export function explainEvent(
  records: BranchRecords,
  eventIndex: number,
  vocabulary: VocabularyName,
): string | null {
  const narration = narrateAt(records, eventIndex, vocabulary);
  const answer = narration?.details.find(({ rule }) => rule.includes('acceptor.'));
  return answer?.text ?? narration?.headline ?? null;
}

/** What a message did when it arrived, or else why it was sent. It never looks beyond the cursor. */
export function explainMessage(
  records: BranchRecords,
  message: TracedMessage,
  cursor: number,
  vocabulary: VocabularyName,
): string | null {
  const { sentEventIndex, endEventIndex } = message;
  const fate = getMessageFateAt(message, cursor);
  if (fate === null) return null;
  const title = renderPhrase(getMessageTitleWithRoute(message), vocabulary);
  if (fate === 'underWay' && sentEventIndex === 0) return `Sent as the run began: ${title}.`;
  if (fate === 'underWay') return narrateAt(records, sentEventIndex, vocabulary)?.headline ?? null;
  const endsAtOwnEvent = endEventIndex !== null && endEventIndex !== sentEventIndex;
  if (!endsAtOwnEvent) return `Lost as it was sent: ${title}.`;
  const isRequest = ['prepare', 'accept'].includes(getMessageCategory(message.message));
  if (isRequest) return explainEvent(records, endEventIndex, vocabulary);
  return narrateAt(records, endEventIndex, vocabulary)?.headline ?? null;
}
