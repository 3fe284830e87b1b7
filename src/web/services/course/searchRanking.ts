import { max, sum } from 'd3-array';
import { listTerms } from '#engine/scenario/course/findTerms';
import type { Keyword, SearchQuery } from './searchQuery.ts';

/** A text that is ready to be searched. */
export interface Passage {
  readonly text: string;
  /** The glossary terms that it uses. */
  readonly terms: readonly string[];
}

export const createPassage = (text: string): Passage => ({ text, terms: listTerms(text) });

/** Something that Search can list, with the texts that it is found by. */
export interface Searchable<Item> {
  readonly item: Item;
  /** What it is about: its title, summary and topics. */
  readonly subject: Passage;
  /** What it only mentions. A lesson has a passage for each slide. */
  readonly passages: readonly Passage[];
  /** The number of the lesson that it is. */
  readonly lesson?: number | undefined;
}

export interface Match<Item> {
  readonly item: Item;
  /** Whether it has every keyword of the query. */
  readonly isComplete: boolean;
  /** Whether it is about the query, and does not only mention it. */
  readonly isOnTopic: boolean;
}

/** How strongly an item is tied to a keyword. */
const STRENGTHS = { taught: 3, subject: 2, mentioned: 1, absent: 0 } as const;

/** Where an item has a keyword. */
interface Occurrence {
  readonly strength: number;
  /** For each of the item's passages, whether it has the keyword. */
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

/** A rare keyword says more about a query than a common one. One that occurs nowhere has no weight. */
function getWeight(occurrences: readonly Occurrence[]): number {
  const found = occurrences.filter(({ strength }) => strength !== STRENGTHS.absent);
  if (found.length === 0) return 0;
  const count = sum(found, ({ passageCount }) => Math.max(1, passageCount));
  const total = sum(occurrences, ({ inPassages }) => Math.max(1, inPassages.length));
  return Math.log(1 + total / count);
}

/** With this many passages, a keyword earns half of the most that repeating it can earn. */
const TYPICAL_PASSAGE_COUNT = 3;

/** The share of a query's weight that an item must have to match at all, unless it teaches one of its terms. */
const MIN_SHARE = 0.4;

/** The items that have all or much of the query, the best first. */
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
