import { sum } from 'd3-array';
import { findLesson } from '#engine/scenario/course/course';
import { findTerms, listTerms } from '#engine/scenario/course/findTerms';
import type { GlossaryEntry } from '#engine/scenario/course/glossary';
import type { CatalogueEntry } from '../scenarios/loadScenario';

export interface SearchEntry extends CatalogueEntry {
  /** A lesson's text slides and recap. */
  readonly text?: string;
  /** Words that count as much as those of its title. */
  readonly topics?: string;
}

export interface SearchQuery {
  /** All of its words, in lower case. */
  readonly words: readonly string[];
  /** The glossary terms that it names, by any of their names. */
  readonly terms: readonly GlossaryEntry[];
  /** The words that are not part of a term. */
  readonly otherWords: readonly string[];
}

export const splitWords = (text: string): string[] =>
  text.toLowerCase().split(/\s+/).filter(Boolean);

export function parseQuery(text: string): SearchQuery {
  // An id such as pmmc/duel is meant literally.
  const matches = text.includes('/') ? [] : findTerms(text, true);
  const rest = matches.reduceRight(
    (left, { start, end }) => `${left.slice(0, start)} ${left.slice(end)}`,
    text,
  );
  return {
    words: splitWords(text),
    terms: [...new Set(matches.map(({ entry }) => entry))],
    otherWords: splitWords(rest),
  };
}

/** The score for a part of a query that an entry teaches, or has in its title, summary or topics. */
const SCORES = { taught: 3, shown: 2 } as const;

/** Whether an entry with this score is about the query, and does not only mention it on a slide. */
export const isOnTopic = ({ terms, otherWords }: SearchQuery, score: number): boolean =>
  score >= SCORES.shown * (terms.length + otherWords.length);

/**
 * 0 unless the entry has everything in the query. A lesson that teaches a term beats a mention in
 * the title or summary, which beats one on a slide.
 */
export function scoreEntry(query: SearchQuery, entry: SearchEntry, heading: string): number {
  const shown = [entry.title, entry.says, entry.id, entry.topics, heading].join(' ');
  const all = `${shown} ${entry.terms ?? ''}`.toLowerCase();
  // In a long text, a word would too often be found inside another.
  const text = ` ${entry.text ?? ''}`.toLowerCase().replace(/[\s*`“([]/g, ' ');
  const shownTerms = listTerms(shown);
  const captionTerms = entry.terms?.split(', ') ?? [];
  const scores = [
    ...query.terms.map(({ term, lesson }) => {
      if (findLesson(entry.id)?.number === lesson) return SCORES.taught;
      return shownTerms.includes(term) ? SCORES.shown : Number(captionTerms.includes(term));
    }),
    ...query.otherWords.map((word) =>
      shown.toLowerCase().includes(word)
        ? SCORES.shown
        : Number(all.includes(word) || text.includes(` ${word}`)),
    ),
  ];
  if (!scores.includes(0)) return sum(scores);
  // A term may also be the start of a longer word that is still being typed.
  return Number(query.words.every((word) => shown.toLowerCase().includes(word)));
}
