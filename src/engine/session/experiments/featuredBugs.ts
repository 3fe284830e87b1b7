import type { ProtocolName } from '#protocols/api/settings';
import { type BugCard, findBug } from '../../scenario/bugCatalogue.ts';

/**
 * The ids of the bugs to feature: common mistakes whose lessons are short and end in a wrong
 * outcome. Each protocol has some of them.
 */
const FEATURED_BUG_IDS = [
  'no-promise-check',
  'lower-ballot-accepted',
  'keep-own-value',
  'ignore-P1B',
  'wish-beats-accepted',
  'scout-needs-one',
  'amnesia-vote',
  'local-read',
  'lease-never-ends',
];

export function getFeaturedBugs(protocol: ProtocolName): readonly BugCard[] {
  return FEATURED_BUG_IDS.flatMap((id) => findBug(protocol, id) ?? []);
}
