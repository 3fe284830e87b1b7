import type { Violation } from '#protocols/api/properties/property';
import type { ProtocolName } from '#protocols/api/settings';
import { findHeadlineRule } from '#protocols/registry/describeRule';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import type { BranchRecords } from '../../history/branchRecords';
import { getMainViolation } from '../../safety/mainViolation';
import type { Lapse } from '../../scenario/lapse';
import type { Snapshot } from '../../scenario/run';
import { formatQuotedBugTitles } from './bugLabels';
import { type EventSummary, getEventSummary } from './eventSummary';
import { describeHeadline, describeSummaryItem } from './narrator';
import { getNamedServer } from './violationSummaries';

/** Names a harm's cause: "the bug “One promise makes a leader” at S3", or "a lost disk at S2". */
export function nameLapse({ server, bugs }: Lapse, protocol: ProtocolName): PhraseOrString {
  const cause = bugs.length > 0 ? nameBugs(bugs, protocol) : 'a lost disk';
  return phrase`${cause} at ${formatAddress(server)}`;
}

export const nameBugs = (bugs: readonly string[], protocol: ProtocolName): PhraseOrString =>
  phrase`the bug${bugs.length > 1 ? 's' : ''} ${formatQuotedBugTitles(protocol, bugs)}`;

/** The rule that a lapse's server has broken by it, if any. */
export function findOwnBreach(
  { step, server, breaches }: Lapse,
  violations: readonly Violation[],
  records: BranchRecords,
): Violation | null {
  // What a crash has lost shows only at the restart.
  const isCrash = records.eventAt(step)?.type === 'crash';
  const atRestart = violations.filter(
    (one) => isCrash && one.kind === 'rule' && one.event.type === 'restart' && one.step > step,
  );
  return getMainViolation(
    [...breaches, ...atRestart].filter((one) => getNamedServer(one) === server),
  );
}

/** What the server did in its lapse, as one of the sentences that *Events* has for that event. */
export function describeDeed(lapse: Lapse, records: BranchRecords): PhraseOrString {
  const summary = getEventSummary(records, lapse.step) as EventSummary;
  const { violations } = records.snapshotAt(lapse.step) as Snapshot;
  const broken = findOwnBreach(lapse, violations, records);
  // The event's own headline may be the harm, or a value that it has made chosen.
  const rules = summary.details.map((item) => item.rule);
  const rule =
    broken && rules.includes(broken.property) ? broken.property : findHeadlineRule(rules);
  const deed = summary.details.find((item) => item.rule === rule);
  return deed ? describeSummaryItem(deed) : describeHeadline(summary);
}
