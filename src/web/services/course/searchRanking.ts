import { max, sum } from 'd3-array';
import { listTerms } from '#engine/scenario/course/findTerms';
import type { Keyword, SearchQuery } from './searchQuery.ts';

/** A piece of searchable text, such as one slide, with the glossary terms that occur in it. */
export interface Passage {
  readonly text: string;
  /** The glossary terms that occur in `text`. */
  readonly terms: readonly string[];
}

export const createPassage = (text: string): Passage => ({ text, terms: listTerms(text) });

/** An item that the *Search* dialog can list, with the texts that a query is matched against. */
export interface Searchable<Item> {
  readonly item: Item;
  /** The text that says what the item is about: its title, summary and extra search words. */
  readonly subject: Passage;
  /**
   * The item's body text, in which a match counts only as a mention. A lesson has one passage for
   * each slide.
   */
  readonly passages: readonly Passage[];
  /** The lesson's number, if the item is a lesson. */
  readonly lesson?: number | undefined;
}

export interface Match<Item> {
  readonly item: Item;
  /** Whether the item contains every keyword of the query. */
  readonly isComplete: boolean;
  /**
   * Whether the query matches the item's subject, rather than only being mentioned in its body
   * text.
   */
  readonly isOnTopic: boolean;
}

/**
 * The scores for how a search keyword occurs in an item. `taught` means that the item is the lesson
 * that teaches the keyword, and `subject` that the keyword is in its title, summary or topics.
 * `mentioned` means that it is only in the body text.
 */
const STRENGTHS = { taught: 3, subject: 2, mentioned: 1, absent: 0 } as const;

/** Where, and how strongly, one search keyword occurs in one searchable item. */
interface Occurrence {
  readonly strength: number;
  /**
   * For each of the item's passages (such as its slides), whether that passage contains the
   * keyword.
   */
  readonly inPassages: readonly boolean[];
  readonly passageCount: number;
}

function findOccurrence(keyword: Keyword, searched: Searchable<unknown>): Occurrence {
  const { term, patterns } = keyword;
  const { subject, passages, lesson } = searched;
  const hasWords = ({ text }: Passage): boolean => patterns.every((pattern) => pattern.test(text));
  const isIn = (passage: Passage): boolean =>
    term ? passage.terms.includes(term.term) : hasWords(passage);
  const inPassages = passages.map(isIn);
  const passageCount = inPassages.filter(Boolean).length;
  function getStrength(): number {
    if (keyword.lesson === lesson) return STRENGTHS.taught;
    if (isIn(subject)) return STRENGTHS.subject;
    // A term may also be an everyday word, or the start of a word that is still being typed.
    const isMentioned = passageCount > 0 || hasWords(subject);
    return isMentioned ? STRENGTHS.mentioned : STRENGTHS.absent;
  }
  return { strength: getStrength(), inPassages, passageCount };
}

/**
 * Returns the weight of a search keyword, given its occurrences in all items. A rare keyword weighs
 * more than a common one, and one that occurs nowhere weighs 0.
 */
function getWeight(occurrences: readonly Occurrence[]): number {
  const found = occurrences.filter(({ strength }) => strength !== STRENGTHS.absent);
  if (found.length === 0) return 0;
  const count = sum(found, ({ passageCount }) => Math.max(1, passageCount));
  const total = sum(occurrences, ({ inPassages }) => Math.max(1, inPassages.length));
  return Math.log(1 + total / count);
}

/**
 * Controls the score bonus for a keyword that occurs in several passages of an item. With this many
 * passages, the keyword gets half of the maximum bonus.
 */
const TYPICAL_PASSAGE_COUNT = 3;

/**
 * The minimum share of a query's total keyword weight that an item must contain in order to match.
 * A lesson that teaches one of the query's glossary terms is exempt.
 */
const MIN_SHARE = 0.4;

/** Returns the items that contain all or much of the query, with the best match first. */
export function rankMatches<Item>(
  { keywords, terms }: SearchQuery,
  all: readonly Searchable<Item>[],
): Match<Item>[] {
  const rows = all.map((searched) => ({
    searched,
    found: keywords.map((keyword) => findOccurrence(keyword, searched)),
  }));
  const weights = keywords.map((_, i) => getWeight(rows.flatMap(({ found }) => found[i] ?? [])));
  const scored = rows.flatMap(({ searched, found }) => {
    const weigh = (getValue: (one: Occurrence) => number | boolean | undefined): number =>
      sum(found, (one, i) => Number(getValue(one)) * (weights[i] ?? 0));
    const foundWeight = weigh(({ strength }) => strength !== STRENGTHS.absent);
    const hasEnough = foundWeight > 0 && foundWeight >= MIN_SHARE * sum(weights);
    const teachesTerm = terms.some(({ lesson }) => lesson === searched.lesson);
    if (!hasEnough && !teachesTerm) return [];
    const repetition = weigh(({ passageCount: count }) => count / (count + TYPICAL_PASSAGE_COUNT));
    // Keywords that share a slide are more likely to be what was asked than scattered ones.
    const bestPassage = max(searched.passages, (_, i) => weigh(({ inPassages }) => inPassages[i]));
    const closeness = keywords.length > 1 ? (bestPassage ?? 0) : 0;
    const strengths = found.map(({ strength }) => strength);
    return {
      item: searched.item,
      isComplete: !strengths.includes(STRENGTHS.absent),
      isOnTopic: sum(strengths) >= STRENGTHS.subject * keywords.length,
      score: weigh(({ strength }) => strength) + repetition + closeness,
    };
  });
  return scored.sort((a, b) => b.score - a.score);
}
