import { greatest } from 'd3-array';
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
const QUOTED_ROW_BOOST = 10;
/** How many characters an excerpt keeps before its first match. */
const LEAD_LENGTH = 50;
/** The parentheses make `split` return the words, and not only the text between them. */
const WORD = /([\p{L}\p{N}]+)/u;

/**
 * Returns the terms under which a text is found: its words, its flags, and each pair of neighbouring
 * words. The pairs rank a quoted error message above a section that only uses the same words.
 */
function listTerms(text: string): string[] {
  const words = text
    .toLowerCase()
    .split(WORD)
    .filter((_, i) => i % 2 === 1);
  const stems = words.map(getStem);
  const pairs = stems.slice(1).map((stem, i) => `${stems[i]} ${stem}`);
  const keywords = words.filter((word) => !isFiller(word));
  const flags = text.match(/--[a-z][a-z-]*/g) ?? [];
  return [...flags, ...(keywords.length > 0 ? keywords : words).map(getStem), ...pairs];
}

/** Indexes the manual's sections, and returns the function that searches them. */
export function createSearch(sections: readonly Section[]): (query: string) => SearchHit[] {
  const index = new MiniSearch({
    fields: ['page', 'heading', 'labels', 'text'],
    tokenize: listTerms,
    searchOptions: {
      boost: { heading: 3 },
      // The reader may still be typing.
      prefix: (term, i, terms) => !term.includes(' ') && terms[i + 1]?.includes(' ') !== false,
      fuzzy: (term) => /^\p{L}{6,}$/u.test(term) && 1,
    },
  });
  index.addAll(
    sections.map(({ page, heading, passages }, id) => {
      const text = passages.map((passage) => passage.text).join('\n');
      const labels = passages.map(({ label = '' }) => label).join('\n');
      return { id, page, heading, labels, text };
    }),
  );
  return (query) => {
    const quoted = sections.map(({ passages }) => findQuotedRow(passages, query));
    function boostDocument(id: number): number {
      // The changelog repeats the words of every feature, but explains none.
      if (sections[id]?.href.startsWith('changelog')) return 0.3;
      return quoted[id] ? QUOTED_ROW_BOOST : 1;
    }
    return index
      .search(query, { boostDocument })
      .slice(0, MAX_HITS)
      .map(({ id, terms }) => toHit(sections[id] as Section, terms, quoted[id]));
  };
}

/**
 * Returns the table's row with the longest label that the query contains in full, as an error
 * message contains the name of its rule. A plain word does not count, since it may be there by chance.
 */
function findQuotedRow(passages: readonly Passage[], query: string): Passage | undefined {
  const text = query.toLowerCase();
  const isQuoted = ({ label = '' }: Passage): boolean => {
    // Only a label's first sentence counts, without the end of "--seed N" or "SD-P2c (I7)".
    const name = label.replace(/(\. .*| \(.*\)|(?<=^--\S+) .*)$/, '').toLowerCase();
    return /^(--|\w{2,}[ -]).{3}/.test(name) && text.includes(name);
  };
  return greatest(passages.filter(isQuoted), ({ label = '' }) => label.length);
}

function toHit(section: Section, terms: readonly string[], quoted?: Passage): SearchHit {
  const isMatch = (term: string): boolean => terms.includes(term);
  const countMatches = (text: string): number => new Set(listTerms(text).filter(isMatch)).size;
  // A section that matches by its heading is shown from its start.
  const start: Passage = { text: section.passages[0]?.text ?? '' };
  const score = (one: Passage): number => countMatches(one === start ? section.heading : one.text);
  const best = quoted ?? greatest([start, ...section.passages], score) ?? start;
  const excerpt = [''];
  for (const part of best.text.split(WORD))
    if (isMatch(getStem(part.toLowerCase()))) excerpt.push(part, '');
    else excerpt[excerpt.length - 1] += part;
  const [lead = ''] = excerpt;
  if (excerpt.length > 1 && lead.length > LEAD_LENGTH)
    excerpt[0] = lead.slice(-LEAD_LENGTH).replace(/^\S*/, '…');
  return { section, href: best.href ?? section.href, excerpt };
}
