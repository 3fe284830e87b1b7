import { SAFETY_PROPERTIES } from '#engine/safety/properties/all';
import { propertyHasName } from '#engine/safety/properties/lookup';
import { type BugCard, getAvailableBugs } from '#engine/scenario/bugCatalogue';
import { getBugLessonId } from '#engine/scenario/bugLesson';
import type { ClusterSettings } from '#engine/scenario/format/index';
import { BUG_DESCRIPTIONS } from '#protocols/registry/bugDescriptions';
import type { BugDescription } from '#protocols/shared/bug';
import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { CatalogueEntry } from '../../../services/scenarios/loadScenario';

type Protocol = ClusterSettings['protocol'];

/** A bug as shown in the bug lab. */
export interface BugListing extends BugCard, BugDescription {
  /** The statement of the violated property; null if the bug violates none. */
  readonly violatedDescription: string | null;
  /** Id of the bug's lesson; null if it has none. */
  readonly lesson: string | null;
}

/** The bugs of one role. */
export interface BugListingGroup {
  readonly role: string;
  readonly cards: readonly BugListing[];
}

/** The cluster's bugs that match `text`, grouped by role and worded in the given vocabulary. */
export function getBugListingGroups(
  cluster: Pick<ClusterSettings, 'protocol' | 'clerks'>,
  catalogue: readonly CatalogueEntry[],
  text = '',
  vocabulary: VocabularyName = 'papers',
): readonly BugListingGroup[] {
  const words = text.toLowerCase().split(/\s+/).filter(Boolean);
  const groups = new Map<string, BugListing[]>();
  for (const rule of getAvailableBugs(cluster)) {
    const card = inVocabulary(vocabulary, createListing(rule, cluster.protocol, catalogue));
    const searchText = getSearchText(card);
    if (!words.every((word) => searchText.includes(word))) continue;
    groups.set(card.role, [...(groups.get(card.role) ?? []), card]);
  }
  return [...groups].map(([role, cards]) => ({ role, cards }));
}

function createListing(
  rule: BugCard,
  protocol: Protocol,
  catalogue: readonly CatalogueEntry[],
): BugListing {
  const lesson = getBugLessonId(protocol, rule.id);
  return {
    ...rule,
    ...(BUG_DESCRIPTIONS[protocol][rule.id] as BugDescription),
    violatedDescription: rule.breaks && describeProperty(rule.breaks),
    lesson: catalogue.some(({ id }) => id === lesson) ? lesson : null,
  };
}

function inVocabulary(vocabulary: VocabularyName, card: BugListing): BugListing {
  const { title, summary, hint, violatedDescription } = card;
  return {
    ...card,
    title: translateVocabulary(title, vocabulary),
    summary: translateVocabulary(summary, vocabulary),
    hint: translateVocabulary(hint, vocabulary),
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
  hint,
}: BugListing): string {
  return [role, id, ...alsoKnownAs, title, summary, breaks ?? '', violatedDescription ?? '', hint]
    .join(' ')
    .toLowerCase();
}
