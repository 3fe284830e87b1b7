import { getMessageCategory } from '#protocols/registry/messages';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { getMessageFateAt, type TracedMessage } from '../../history/runTrace.ts';
import { getMessageTitleWithRoute } from '../../snapshot/messageTitles.ts';
import { summarizeEvent, toHeadline } from './eventSummary.ts';
import { narrateSummary } from './narrator.ts';

// The explanations shown when the user hovers over a part of the timeline. They reuse the sentences
// of the protocol rules that fired.

/**
 * Returns the one-sentence summary of an event of the branch.
 * @param prefersAnswer whether to describe an acceptor's answer, even if something more notable
 *   happened in the event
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

/**
 * Returns a sentence that says why a server acted as it did in an event. If its acceptor answered a
 * message, the sentence is about that answer.
 */
export function explainEvent(
  records: BranchRecords,
  eventIndex: number,
  vocabulary: VocabularyName,
): string | null {
  return narrateAt(records, eventIndex, vocabulary, true);
}

/**
 * Returns a sentence that says what a message did when it arrived or, if it is still in flight, why
 * it was sent. It never reveals anything after the current event, `cursor`.
 */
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
  const isRequest = hasCategoryTrait(getMessageCategory(message.message), 'phaseRequest');
  if (isRequest) return explainEvent(records, endEventIndex, vocabulary);
  return narrateAt(records, endEventIndex, vocabulary);
}
