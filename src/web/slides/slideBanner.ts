import { getValueBadge } from '#engine/narration/facts/valueBadges';
import {
  nameConflictingValues,
  summarizeViolation,
} from '#engine/narration/sentences/violationSummaries';
import { getMainViolation } from '#engine/safety/mainViolation';
import { isBeforePaxos } from '#engine/scenario/course/isBeforePaxos';
import type { Scenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import { getRunOutline } from '#engine/session/lesson/runOutline';
import type { Preferences } from '#engine/session/state/preferences';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { VIOLATION_TITLES, type Violation } from '#protocols/api/properties/property';
import { renderPhrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';
import type { Value } from '#protocols/shared/value';

export interface SlideBanner {
  readonly kind: Violation['kind'];
  readonly title: string;
  readonly reason: string;
}

/** Returns the banner for the most serious safety violation so far, or null if there is none. */
export function getSlideBanner(
  scenario: Scenario,
  { violations, protocol }: Snapshot,
  words: Preferences['words'],
): SlideBanner | null {
  // Servers that decide alone have no rules to break.
  const violation = getMainViolation(
    violations.filter(({ kind }) => kind === 'outcome' || !isBeforePaxos(scenario)),
  );
  if (!violation) return null;
  const { position, first } = getProtocolLabels(protocol, words);
  const namesSlot = getRunOutline(scenario).slotCount > 1 || violation.proof.position !== first;
  const formatValue = (value: Value) => getValueBadge(scenario, value);
  return {
    kind: violation.kind,
    title: VIOLATION_TITLES[violation.kind],
    reason:
      nameConflictingValues(violation, formatValue, namesSlot ? position : null) ??
      `${capitalize(renderPhrase(summarizeViolation(violation), words))}.`,
  };
}

/**
 * Whether a safety violation can occur in the scenario. That takes a bug, or a server that restarts
 * without its disk.
 */
export function canViolate({ cluster, script, challenge }: Scenario): boolean {
  return (
    cluster.broken.length > 0 ||
    cluster.storage === 'volatile' ||
    challenge?.allow.includes('broken') ||
    script.some(
      ({ verb, arg }) =>
        verb === 'broken' || ((verb === 'kill' || verb === 'restart') && arg.storage === 'lost'),
    )
  );
}
