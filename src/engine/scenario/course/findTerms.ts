import { GLOSSARY, type GlossaryEntry } from './glossary.ts';

export interface TermMatch {
  readonly entry: GlossaryEntry;
  readonly start: number;
  readonly end: number;
}

/** Longest first, so that "late rejection" wins over "rejection". */
const NAMES = GLOSSARY.flatMap((entry) =>
  [entry.term, ...(entry.synonyms ?? []), ...(entry.forms ?? [])].map((name) => ({ name, entry })),
).sort((a, b) => b.name.length - a.name.length);

/** One group per name. Hyphens and spaces are optional, so "noop" is "no-op". */
const PATTERN = new RegExp(
  `\\b(?:${NAMES.map(({ name }) => `(${name.replace(/[ -]/g, '[ -]?')})`).join('|')})s?\\b`,
  'gi',
);

/**
 * All glossary terms in a text.
 * @param ignoresCase also takes "done" for Done, as in a search query
 */
export function findTerms(text: string, ignoresCase = false): TermMatch[] {
  return [...text.matchAll(PATTERN)].flatMap((match) => {
    const [found, ...groups] = match;
    const { name, entry } = NAMES[groups.findIndex(Boolean)] as (typeof NAMES)[number];
    const isEverydayWord = !ignoresCase && /^[A-Z]/.test(name) && found === found.toLowerCase();
    return isEverydayWord ? [] : { entry, start: match.index, end: match.index + found.length };
  });
}

/** The distinct terms of a text, in alphabetical order. */
export const listTerms = (text: string): string[] =>
  [...new Set(findTerms(text).map(({ entry }) => entry.term))].sort();
