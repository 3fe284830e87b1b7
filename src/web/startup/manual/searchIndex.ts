import MiniSearch from 'minisearch';
import { getStem, isFiller } from '../../services/course/searchWords.ts';
import type { Passage, Section } from './types.ts';

/** A section that matches a query. */
export interface SearchHit {
  readonly section: Section;
  /** The address of the section, or of the table's row that matches. */
  readonly href: string;
  /** The part of the section that matches best. Every second item is a word of the query. */
  readonly excerpt: readonly string[];
}

const MAX_HITS = 12;
/** How many characters an excerpt keeps before its first match. */
const LEAD_LENGTH = 50;
/** The parentheses make `split` return the words, and not only the text between them. */
const WORD = /([\p{L}\p{N}]+)/u;

/**
 * Returns the terms under which a text is found: its words, and each pair of neighbouring words.
 * The pairs rank a quoted error message above a section that only uses the same words.
 */
function listTerms(text: string): string[] {
  const words = text
    .toLowerCase()
    .split(WORD)
    .filter((_, i) => i % 2 === 1);
  const stems = words.map(getStem);
  const pairs = stems.slice(1).map((stem, i) => `${stems[i]} ${stem}`);
  const keywords = words.filter((word) => !isFiller(word));
  return [...(keywords.length > 0 ? keywords : words).map(getStem), ...pairs];
}

/** Indexes the manual's sections, and returns the function that searches them. */
export function createSearch(sections: readonly Section[]): (query: string) => SearchHit[] {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: listTerms,
    searchOptions: {
      boost: { heading: 3 },
      // The reader may still be typing.
      prefix: (term, i, terms) => !term.includes(' ') && terms[i + 1]?.includes(' ') !== false,
      fuzzy: (term) => /^\p{L}{6,}$/u.test(term) && 1,
      // The changelog repeats the words of every feature, but explains none.
      boostDocument: (id) => (sections[id]?.href.startsWith('changelog') ? 0.3 : 1),
    },
  });
  index.addAll(
    sections.map(({ page, heading, passages }, id) => {
      const text = passages.map((passage) => passage.text).join('\n');
      return { id, page, heading, text };
    }),
  );
  return (query) =>
    index
      .search(query)
      .slice(0, MAX_HITS)
      .map(({ id, terms }) => toHit(sections[id] as Section, terms));
}

function toHit(section: Section, terms: readonly string[]): SearchHit {
  const countMatches = (text: string): number => new Set(listTerms(text).filter(isMatch)).size;
  const isMatch = (term: string): boolean => terms.includes(term);
  // A section that matches by its heading is shown from its start.
  let best: Passage = { text: section.passages[0]?.text ?? '' };
  let most = countMatches(section.heading);
  for (const passage of section.passages) {
    const count = countMatches(passage.text);
    if (count > most) [best, most] = [passage, count];
  }
  const excerpt = [''];
  for (const part of best.text.split(WORD))
    if (isMatch(getStem(part.toLowerCase()))) excerpt.push(part, '');
    else excerpt[excerpt.length - 1] += part;
  const [lead = ''] = excerpt;
  if (excerpt.length > 1 && lead.length > LEAD_LENGTH)
    excerpt[0] = lead.slice(-LEAD_LENGTH).replace(/^\S*/, '…');
  return { section, href: best.href ?? section.href, excerpt };
}
