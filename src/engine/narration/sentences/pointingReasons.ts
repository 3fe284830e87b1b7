import { getMessageCategory } from '#protocols/registry/messages';
import { renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { getMessageFateAt, type TracedMessage } from '../../history/runTrace.ts';
import { getMessageTitleWithRoute } from '../../snapshot/messageTitles.ts';
import { summarizeEvent, toHeadline } from './eventSummary.ts';
import { narrateSummary } from './narrator.ts';

// What pointing at a part of the timeline says. The sentences are those of the rules that fired.

/**
 * The sentence for an event of the branch. With `prefersAnswer`, it tells what an acceptor
 * answered, even if the event did something more notable.
 */
function narrateAt(
  records: BranchRecords,
  eventIndex: number,
  vocabulary: VocabularyName,
  prefersAnswer = false,
): string | null {
  const event = records.eventAt(eventIndex);
  const outcome = records.recordAt(eventIndex);
  const before = records.snapshotAt(eventIndex - 1);
  const after = records.snapshotAt(eventIndex);
  if (!event || !outcome || !before || !after) return null;
  const summary = summarizeEvent(event, outcome, before, after);
  const answer = prefersAnswer && summary.details.find(({ rule }) => rule.includes('acceptor.'));
  const told = answer
    ? { ...summary, ...toHeadline(answer, { event, outcome, before, after }) }
    : summary;
  return narrateSummary(told, vocabulary).headline;
}

/** The sentence on why a server acted as it did in an event, preferring what its acceptor answered. */
export function explainEvent(
  records: BranchRecords,
  eventIndex: number,
  vocabulary: VocabularyName,
): string | null {
  return narrateAt(records, eventIndex, vocabulary, true);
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
  // A reply is sent by a step that is about something else, such as applying the request.
  if (fate === 'underWay' && message.message.kind === 'reply') return `In flight: ${title}.`;
  if (fate === 'underWay') return narrateAt(records, sentEventIndex, vocabulary);
  const endsAtOwnEvent = endEventIndex !== null && endEventIndex !== sentEventIndex;
  if (!endsAtOwnEvent) return `Lost as it was sent: ${title}.`;
  const isRequest = ['prepare', 'accept'].includes(getMessageCategory(message.message));
  if (isRequest) return explainEvent(records, endEventIndex, vocabulary);
  return narrateAt(records, endEventIndex, vocabulary);
}
