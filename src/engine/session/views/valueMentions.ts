import { decodeOperation } from '#protocols/shared/kv/index';
import type { Value } from '#protocols/shared/value';
import {
  findBadgeForWord,
  getValueBadge,
  type ValueBadge,
} from '../../narration/facts/valueBadges.ts';
import { findTerms } from '../../scenario/course/findTerms.ts';
import type { Scenario } from '../../scenario/format/index.ts';

export interface ValueMention {
  readonly badge: ValueBadge;
  readonly start: number;
  readonly end: number;
}

/**
 * Matches a piece of text that may name a value: anything in quotes, or a word. A word may be an
 * operation such as k+=a, or a ballot such as 1.S2.
 */
const CANDIDATE = /“([^“”]+)”|[\p{L}\p{N}_]+(?:(?:\+?=|[.-]|’(?!s\b))[\p{L}\p{N}_]+)*/gu;
/** Like `CANDIDATE`, but also matches a read, which is written as two words such as "get a". */
const CANDIDATE_OR_READ = new RegExp(`get [\\p{L}\\p{N}_]+|${CANDIDATE.source}`, 'gu');
/**
 * Matches words that are never treated as values, because they more often mean a slot, a node or an
 * English word.
 */
const AMBIGUOUS = /^(?:[SC]?\d+|a|I|s)$/;
const CAPITALIZED = /^\p{Lu}\p{Ll}+$/u;
const SENTENCE_START = /(?:^|[.?!]\s+)$/;

/**
 * Finds the places where plain text mentions a value of the run, so that each can be shown as a
 * badge. A mention in quotes includes the quotes.
 * @param others values that the scenario does not contain, such as those the user has entered
 */
export function findValueMentions(
  scenario: Scenario,
  text: string,
  others: readonly Value[] = [],
): readonly ValueMention[] {
  const badges = others.map((value) => getValueBadge(scenario, value));
  const hasRead = others.some((value) => decodeOperation(value)?.op === 'get');
  const candidates = [...text.matchAll(hasRead ? CANDIDATE_OR_READ : CANDIDATE)];
  return candidates.flatMap(({ 0: word, 1: quoted, index: start }) => {
    const startsSentence = SENTENCE_START.test(text.slice(0, start));
    const badge =
      badges.find((one) => one.text === (quoted ?? word)) ??
      findBadgeForWord(scenario, quoted ?? word) ??
      (startsSentence && CAPITALIZED.test(word)
        ? findBadgeForWord(scenario, word.toLowerCase())
        : null);
    if (!badge) return [];
    const end = start + word.length;
    const isArticle = word === 'A' && startsSentence && text[end] === ' ';
    const isInTerm = findTerms(text).some((term) => term.start < end && term.end > start);
    return AMBIGUOUS.test(word) || isArticle || isInTerm ? [] : { badge, start, end };
  });
}
