import { getLapse } from '#engine/history/traceQueries';
import { describeDeed, findOwnBreach } from '#engine/narration/sentences/describeLapse';
import { summarizeViolation } from '#engine/narration/sentences/violationSummaries';
import { getMainHarm } from '#engine/safety/mainViolation';
import { renderPhrase } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import type { Moment, TimelineMarker } from '../../types/marks.ts';
import type { TimelineSource } from '../selection/timelineSource.ts';

/**
 * Returns the timeline's violation markers. Once the run has a wrong outcome, such as two chosen
 * values, it keeps only the markers of wrong outcomes and marks the one event that is blamed. Any
 * other broken rule would be mistaken for the cause, although it may have been harmless.
 */
export function markLapse(
  source: TimelineSource,
  violations: readonly TimelineMarker[],
  getMoment: (step: number) => Moment,
): readonly TimelineMarker[] {
  const { snapshot, records, vocabulary } = source;
  if (!getMainHarm(snapshot.violations)) return violations;
  const harms = violations.filter(({ kind }) => kind === 'violation');
  const lapse = getLapse(source);
  if (!lapse) return harms;
  const breach = findOwnBreach(lapse, snapshot.violations, records);
  const { step } = breach ?? lapse;
  if (harms.some(({ at }) => at.step === step)) return harms;
  const server = formatAddress(lapse.server);
  const deed = lapse.bugs.length > 0 ? `the bug acts at ${server}` : `${server} loses its disk`;
  const marker: TimelineMarker = {
    kind: 'rule',
    at: getMoment(step),
    lane: lapse.server,
    label: '',
    tooltip: renderPhrase(describeDeed(lapse, records), vocabulary),
    ...violations.find(({ at }) => at.step === step),
    detail: renderPhrase(breach ? summarizeViolation(breach) : deed, vocabulary),
  };
  return [marker, ...harms];
}
