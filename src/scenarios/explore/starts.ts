import type { Violation } from '../../check/properties/property';
import type { ClusterEvent } from '../../cluster/world';
import type { Bounds, ExploreRequest, Finding } from './contract';

/** What a search does by itself. Everything else must have been done before it starts. */
const OF_A_SEARCH: readonly ClusterEvent['type'][] = [
  'deliver',
  'fire',
  'crash',
  'restart',
  'drop',
  'duplicate',
  'hold',
  'release',
  'wait',
];

export const isOfSearch = ({ type }: ClusterEvent): boolean => OF_A_SEARCH.includes(type);

/**
 * After how many of these events a search can reach what it cannot reach from any moment before: where a series of calls, or
 * of changes of the network or the rules, ends. The next one after `from` comes first, then those before, the latest first.
 */
export function otherStarts(events: readonly ClusterEvent[], from: number): readonly number[] {
  const starts = events.flatMap((event, i) => {
    const next = events[i + 1];
    const isEnd = !isOfSearch(event) && (next === undefined || isOfSearch(next));
    return isEnd ? [i + 1] : [];
  });
  const before = starts.filter((at) => at < from).toReversed();
  return [...starts.filter((at) => at > from), ...before].slice(0, MOST_STARTS);
}

/** Each is tried by a search of its own. */
const MOST_STARTS = 8;

/**
 * The violation that a search would look for, if it has happened before the start. Such a search must not be run: it
 * only finds new violations, and would call a broken run safe.
 */
export function priorViolation({
  moment,
  aim,
}: Pick<ExploreRequest, 'moment' | 'aim'>): Violation | undefined {
  if (aim.kind !== 'violation') return undefined;
  const asked = moment.violations.filter(({ property }) => (aim.property ?? property) === property);
  // Prefer one that a search can reproduce: it makes no calls.
  return asked.find(({ event }) => isOfSearch(event)) ?? asked[0];
}

/**
 * Where to start a search for the violation at event `end`: after the last call, or change of the network or the rules,
 * before it. The bounds are those that the known run keeps to.
 * @param eventAt counts from 1
 */
export function beforeViolation(
  eventAt: (index: number) => ClusterEvent | null | undefined,
  end: number,
): { readonly from: number; readonly bounds: Bounds } {
  const counts = { fire: 0, crash: 0, duplicate: 0, deliver: 0 };
  let from = end;
  for (; from > 0; from--) {
    const event = eventAt(from);
    if (!event || (!isOfSearch(event) && from < end)) break;
    if (event.type in counts) counts[event.type as keyof typeof counts]++;
  }
  const { fire: timeouts, crash: crashes, duplicate: duplications, deliver } = counts;
  const depth = timeouts + 2 * crashes + duplications + deliver;
  return { from, bounds: { timeouts, crashes, duplications, depth } };
}

/** Nothing at all could happen from where it started. */
export const isStill = ({ verdict, transitions }: Finding): boolean =>
  verdict === 'exhausted' && transitions === 0;

/** Whether a search says something: things happened in it and, where rules are wrong, they made a difference. */
export const isTelling = (finding: Finding): boolean =>
  finding.run !== undefined || !(isStill(finding) || finding.asIfRight);

/** Bounds within which a search shows whether it would say something. */
export const SMALL: Bounds = { states: 20_000, seconds: 2 };
