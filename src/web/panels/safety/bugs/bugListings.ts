import { groups } from 'd3-array';
import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { propertyHasName } from '#engine/safety/properties/lookup';
import { type BugCard, getAvailableBugs } from '#engine/scenario/bugCatalogue';
import { getBugLessonId } from '#engine/scenario/bugLesson';
import type { ClusterSettings } from '#engine/scenario/format/index';
import { BUG_DESCRIPTIONS } from '#protocols/registry/bugDescriptions';
import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { CatalogueEntry } from '../../../services/scenarios/loadScenario.ts';

type Protocol = ClusterSettings['protocol'];

/** A bug as shown in the list of bugs that the user can enable. */
export interface BugListing extends BugCard {
  readonly summary: string;
  /** The statement of the violated property; null if the bug violates none. */
  readonly violatedDescription: string | null;
  /** Id of the bug's lesson; null if it has none. */
  readonly lesson: string | null;
}

/**
 * A group in the bug list. It holds either the bugs of one role, or the bugs that match the filter
 * text only outside their titles.
 */
export interface BugListingGroup {
  readonly role: string;
  readonly cards: readonly BugListing[];
}

/**
 * The cluster's bugs that match `text`, grouped by role and worded in the given vocabulary. If some
 * titles match, the other matches follow in a group of their own.
 */
export function getBugListingGroups(
  cluster: Pick<ClusterSettings, 'protocol' | 'clerks'>,
  catalogue: readonly CatalogueEntry[],
  text = '',
  vocabulary: VocabularyName = 'papers',
): readonly BugListingGroup[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = getAvailableBugs(cluster)
    .map((rule) => inVocabulary(vocabulary, createListing(rule, cluster.protocol, catalogue)))
    .filter((card) => words.every((word) => getSearchText(card).includes(word)));
  const titled = matches.filter((card) => hasWordsInTitle(card, words));
  const leading = titled.length > 0 ? titled : matches;
  const others = matches.filter((card) => !leading.includes(card));
  return [
    ...groups(leading, ({ role }) => role).map(([role, cards]) => ({ role, cards })),
    ...(others.length > 0 ? [{ role: 'Other matches', cards: others }] : []),
  ];
}

/**
 * Whether each of `words` is the start of a word in the bug's title. For example, "get" does not
 * match "forget".
 */
function hasWordsInTitle({ title }: BugListing, words: readonly string[]): boolean {
  const titleWords = title.toLowerCase().split(/\s+/);
  return words.every((word) => titleWords.some((it) => it.startsWith(word)));
}

function createListing(
  rule: BugCard,
  protocol: Protocol,
  catalogue: readonly CatalogueEntry[],
): BugListing {
  const lesson = getBugLessonId(protocol, rule.id);
  return {
    ...rule,
    summary: BUG_DESCRIPTIONS[protocol][rule.id] ?? '',
    violatedDescription: rule.breaks && describeProperty(rule.breaks),
    lesson: catalogue.some(({ id }) => id === lesson) ? lesson : null,
  };
}

function inVocabulary(vocabulary: VocabularyName, card: BugListing): BugListing {
  const { title, summary, violatedDescription } = card;
  return {
    ...card,
    title: translateVocabulary(title, vocabulary),
    summary: translateVocabulary(summary, vocabulary),
    violatedDescription:
      violatedDescription && translateVocabulary(violatedDescription, vocabulary),
  };
}

function describeProperty(property: string): string {
  return SAFETY_PROPERTIES.find((one) => propertyHasName(one, property))?.says ?? property;
}

function getSearchText({
  role,
  id,
  alsoKnownAs,
  title,
  summary,
  breaks,
  violatedDescription,
}: BugListing): string {
  return [role, id, ...alsoKnownAs, title, summary, breaks ?? '', violatedDescription ?? '']
    .join(' ')
    .toLowerCase();
}
