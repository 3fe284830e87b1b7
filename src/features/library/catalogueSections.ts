import type { StoredDraft } from '../../page/draftStorage';
import type { CatalogueEntry } from '../../page/loadScenario';

/** A group of scenarios under one heading. */
export interface CatalogueSection {
  readonly category: CatalogueCategory;
  readonly title: string;
  readonly entries: readonly CatalogueEntry[];
}

/** Categories that the user can jump to without searching. */
export const CATALOGUE_CATEGORIES = [
  'Recent',
  'Start here',
  'Lessons',
  'Tests',
  'Bug lab',
] as const;
export type CatalogueCategory = (typeof CATALOGUE_CATEGORIES)[number];

const BUG_SECTION_TITLES: Readonly<Record<NonNullable<CatalogueEntry['breaks']>, string>> = {
  safety: 'Bugs that break safety',
  progress: 'Bugs that stop progress',
  nothing: 'Bugs that only cost time or messages',
};

/**
 * Groups the scenarios in course order.
 * @param text keeps only entries that contain all these words, and omits the "Recent" section
 * @param recent scenario ids, most recent first
 */
export function getCatalogueSections(
  catalogue: readonly CatalogueEntry[],
  text = '',
  recent: readonly string[] = [],
): readonly CatalogueSection[] {
  const words = splitWords(text);
  const sections = new Map<string, { category: CatalogueCategory; entries: CatalogueEntry[] }>();
  for (const entry of sortEntries(catalogue)) {
    const [category, title] = getCategoryAndTitle(entry);
    const searchText = [entry.title, entry.says, entry.id, title].join(' ').toLowerCase();
    if (!words.every((word) => searchText.includes(word))) continue;
    const section = sections.get(title) ?? { category, entries: [] };
    section.entries.push(entry);
    sections.set(title, section);
  }
  const all = [...sections].map(([title, section]) => ({ title, ...section }));
  const latest = recent.flatMap((id) => catalogue.find((entry) => entry.id === id) ?? []);
  if (words.length > 0 || latest.length === 0) return all;
  return [{ category: 'Recent', title: 'Recent', entries: latest }, ...all];
}

/** The drafts whose titles contain every word of the search text. */
export const filterDrafts = (drafts: readonly StoredDraft[], text: string): StoredDraft[] =>
  drafts.filter(({ title }) =>
    splitWords(text).every((word) => `${title} drafts`.toLowerCase().includes(word)),
  );

const splitWords = (text: string): string[] => text.toLowerCase().split(/\s+/).filter(Boolean);

/** For a scenario outside the course, returns the first lesson. */
export function findNextLesson(
  catalogue: readonly CatalogueEntry[],
  id: string | null,
): CatalogueEntry | undefined {
  const present = catalogue.find((entry) => entry.id === id)?.course ?? -1;
  return catalogue.find(({ course }) => course === present + 1);
}

/** "8 beats", "about 1200 events", "up to you". */
export function formatScenarioLength({ beats: slides, events = 0 }: CatalogueEntry): string {
  if (slides) return `${slides} slides`;
  // A scenario with hardly any scripted events is meant for free experimentation.
  if (events < 5) return 'up to you';
  return events < 100 ? `${events} events` : `about ${events} events`;
}

function getCategoryAndTitle(entry: CatalogueEntry): readonly [CatalogueCategory, string] {
  const { id, course, breaks, group } = entry;
  if (breaks) return ['Bug lab', BUG_SECTION_TITLES[breaks]];
  if (course) return ['Lessons', 'Lessons, in the order of a course'];
  return isLabTest(id) ? ['Tests', group] : ['Start here', 'Start here'];
}

const isLabTest = (id: string) => /^(mit-|dslabs)/.test(id);

/** Sorts by category, then keeps the catalogue's order, except that lessons follow the course. */
function sortEntries(catalogue: readonly CatalogueEntry[]): readonly CatalogueEntry[] {
  const rank = (entry: CatalogueEntry) =>
    CATALOGUE_CATEGORIES.indexOf(getCategoryAndTitle(entry)[0]);
  const harm = ({ breaks }: CatalogueEntry) =>
    Object.keys(BUG_SECTION_TITLES).indexOf(breaks ?? '');
  const place = ({ course = Number.MAX_SAFE_INTEGER }: CatalogueEntry) => course;
  return [...catalogue].sort(
    (a, b) => rank(a) - rank(b) || harm(a) - harm(b) || place(a) - place(b),
  );
}
