import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { describeRule } from '#protocols/registry/describeRule';
import { describeKvRule } from '#protocols/shared/kv/index';
import { type PhraseOrString, phrase, renderPhrase } from '#protocols/shared/phrase';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { formatAddress } from '#simulator/address';
import type { Snapshot } from '../../scenario/run.ts';
import { type EventSummary, type EventSummaryItem, summarizeEvent } from './eventSummary.ts';

export interface EventNarration {
  /** A one-sentence summary of the event. */
  readonly headline: string;
  /** Every rule that fired, in order, plus dropped messages and violations. */
  readonly details: readonly NarrationDetail[];
  /**
   * A sentence that says which value became chosen in this event, or null if none did. Only an
   * outside observer can see that a value is chosen.
   */
  readonly chosen: string | null;
}

export interface NarrationDetail {
  /**
   * The id of the protocol rule that fired or of the property that was violated. For a dropped
   * message, it is `network.` followed by what happened to it, as in `network.lost`.
   */
  readonly rule: string;
  readonly text: string;
  /** Whether this detail is the one used as the event's one-sentence summary. */
  readonly isHeadline: boolean;
}

/** Returns the sentences that describe one event, using the terms of the Paxos papers. */
export function narrateEvent(
  event: ClusterEvent,
  outcome: ClusterOutcome,
  before: Snapshot,
  after: Snapshot,
): EventNarration {
  return narrateSummary(summarizeEvent(event, outcome, before, after), 'papers');
}

/**
 * Caches each event's sentences for each vocabulary (the papers' terms or DSLabs's), because the
 * event list rerenders on every event.
 */
const NARRATION_CACHE: Readonly<Record<VocabularyName, WeakMap<EventSummary, EventNarration>>> = {
  papers: new WeakMap(),
  dslabs: new WeakMap(),
  numbered: new WeakMap(),
};

export function narrateSummary(summary: EventSummary, vocabulary: VocabularyName): EventNarration {
  const cached = NARRATION_CACHE[vocabulary].get(summary);
  if (cached) return cached;
  const { details, chosen } = summary;
  const narration = {
    headline: renderPhrase(describeHeadline(summary), vocabulary),
    details: details.map((item) => ({
      rule: item.rule,
      isHeadline: item === summary.headline,
      text: renderPhrase(describeSummaryItem(item), vocabulary),
    })),
    chosen: chosen && renderPhrase(chosen, vocabulary),
  };
  NARRATION_CACHE[vocabulary].set(summary, narration);
  return narration;
}

export type Headline = Pick<EventSummary, 'headline' | 'instance'>;

export function describeHeadline({ headline, instance }: Headline): PhraseOrString {
  const sentence = describeSummaryItem(headline);
  return instance === null ? sentence : phrase`Instance ${instance}: ${sentence}`;
}

export function describeSummaryItem(item: EventSummaryItem): PhraseOrString {
  if ('said' in item) return item.said;
  const { rule, because, node } = item;
  return (
    describeKvRule(rule, because, formatAddress(node)) ??
    describeRule(rule, because, formatAddress(node))
  );
}
