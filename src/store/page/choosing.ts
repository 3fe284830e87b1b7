import type { CatalogueEntry } from './catalogue';
import type { StoredDraft } from './draftStorage';

/** Scenarios that belong together, under a heading of their own. */
export interface Shelf {
  readonly part: Part;
  readonly title: string;
  readonly entries: readonly CatalogueEntry[];
}

/** What one goes to at once, without searching. */
export const PARTS = ['Recent', 'Start here', 'Stories', 'Tests', 'Bug lab'] as const;
export type Part = (typeof PARTS)[number];

const BREAKS: Readonly<Record<NonNullable<CatalogueEntry['breaks']>, string>> = {
  safety: 'Bug lab: a wrong rule breaks safety',
  progress: 'Bug lab: a wrong rule stops progress',
  nothing: 'Bug lab: a wrong rule breaks nothing, and costs time or messages',
};

/**
 * What there is to choose among, in the order in which a course needs it.
 * @param text only what has all of these words; the recent ones are among the others then
 * @param recent ids, the latest first
 */
export function shelvesOf(
  catalogue: readonly CatalogueEntry[],
  text = '',
  recent: readonly string[] = [],
): readonly Shelf[] {
  const words = wordsOf(text);
  const shelves = new Map<string, { part: Part; entries: CatalogueEntry[] }>();
  for (const entry of inOrder(catalogue)) {
    const [part, title] = placeOf(entry);
    const said = [entry.title, entry.says, entry.id, title].join(' ').toLowerCase();
    if (!words.every((word) => said.includes(word))) continue;
    const shelf = shelves.get(title) ?? { part, entries: [] };
    shelf.entries.push(entry);
    shelves.set(title, shelf);
  }
  const all = [...shelves].map(([title, shelf]) => ({ title, ...shelf }));
  const latest = recent.flatMap((id) => catalogue.find((entry) => entry.id === id) ?? []);
  if (words.length > 0 || latest.length === 0) return all;
  return [{ part: 'Recent', title: 'Recent', entries: latest }, ...all];
}

/** The drafts whose titles have all words of a search. */
export const draftsMatching = (drafts: readonly StoredDraft[], text: string): StoredDraft[] =>
  drafts.filter(({ title }) =>
    wordsOf(text).every((word) => `${title} drafts`.toLowerCase().includes(word)),
  );

const wordsOf = (text: string): string[] => text.toLowerCase().split(/\s+/).filter(Boolean);

/** The story that a course tells after this one; what is no part of it is followed by its beginning. */
export function nextStory(
  catalogue: readonly CatalogueEntry[],
  id: string | null,
): CatalogueEntry | undefined {
  const present = catalogue.find((entry) => entry.id === id)?.course ?? -1;
  return catalogue.find(({ course }) => course === present + 1);
}

/** "8 beats", "about 1200 events", "up to you". */
export function lengthInWords({ beats, events = 0 }: CatalogueEntry): string {
  if (beats) return `${beats} beats`;
  // Where hardly anything happens by itself, the rest is for who looks at it.
  if (events < 5) return 'up to you';
  return events < 100 ? `${events} events` : `about ${events} events`;
}

function placeOf(entry: CatalogueEntry): readonly [Part, string] {
  const { id, course, breaks, group } = entry;
  if (breaks) return ['Bug lab', BREAKS[breaks]];
  if (course) return ['Stories', 'Stories, in the order of a course'];
  return isOfLab(id) ? ['Tests', group] : ['Start here', 'Start here'];
}

const isOfLab = (id: string) => /^(mit-|dslabs)/.test(id);

/** By part, and in each as the catalogue has them, but for the course, which has an order of its own. */
function inOrder(catalogue: readonly CatalogueEntry[]): readonly CatalogueEntry[] {
  const rank = (entry: CatalogueEntry) => PARTS.indexOf(placeOf(entry)[0]);
  const harm = ({ breaks }: CatalogueEntry) => Object.keys(BREAKS).indexOf(breaks ?? '');
  const place = ({ course = Number.MAX_SAFE_INTEGER }: CatalogueEntry) => course;
  return [...catalogue].sort(
    (a, b) => rank(a) - rank(b) || harm(a) - harm(b) || place(a) - place(b),
  );
}
