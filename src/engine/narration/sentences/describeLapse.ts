import { isJsonEqual, type Json } from '#lib/json';
import type { Violation } from '#protocols/api/properties/property';
import type { ProtocolName } from '#protocols/api/settings';
import { joinPhrases, type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatAddress } from '#simulator/address';
import type { BranchRecords } from '../../history/branchRecords.ts';
import { getMainViolation } from '../../safety/mainViolation.ts';
import type { Lapse } from '../../scenario/lapse.ts';
import type { EventStep } from '../../scenario/run.ts';
import { formatQuotedBugTitles } from './bugLabels.ts';
import { type EventSummary, summarizeEvent } from './eventSummary.ts';
import { describeHeadline, describeSummaryItem } from './narrator.ts';
import { getNamedServer } from './violationSummaries.ts';

/**
 * Names the cause of a safety violation, such as "the bug “One promise makes a leader” at S3" or "a
 * lost disk at S2".
 */
export function nameLapse({ server, bugs }: Lapse, protocol: ProtocolName): PhraseOrString {
  const cause = bugs.length > 0 ? nameBugs(bugs, protocol) : 'a lost disk';
  return phrase`${cause} at ${formatAddress(server)}`;
}

/**
 * Names the full cause of a safety violation, for use at the end of a sentence. It gives the bug or
 * lost disk at the event that is blamed (`lapse`), and any further bugs that are also to blame or
 * that brought the harm sooner.
 */
export function nameCause(lapse: Lapse, protocol: ProtocolName): PhraseOrString {
  const { furtherBugs, hasteningBugs, isEachEnough } = lapse;
  const cause = nameLapse(lapse, protocol);
  const add = (words: string, bugs: readonly string[]): PhraseOrString =>
    bugs.length > 0 ? phrase`, ${words} ${nameBugs(bugs, protocol)}` : '';
  if (!isEachEnough || furtherBugs.length === 0)
    return phrase`${cause}${add('together with', furtherBugs)}${add('hastened by', hasteningBugs)}`;
  const others = furtherBugs.map((bug) => formatQuotedBugTitles(protocol, [bug]));
  return phrase`${cause}, but either that bug or ${joinPhrases(others, ' or ')} alone would do the harm`;
}

export const nameBugs = (bugs: readonly string[], protocol: ProtocolName): PhraseOrString =>
  phrase`the bug${bugs.length > 1 ? 's' : ''} ${formatQuotedBugTitles(protocol, bugs)}`;

/**
 * Returns the protocol rule that a server broke in the event that is blamed for a safety violation
 * (the `Lapse`), or null if that server broke none.
 */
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

/**
 * Describes what a server did wrong in the event that is blamed for a safety violation (`lapse`).
 * If it broke a protocol rule, this describes that rule. Otherwise it gives the first action in
 * which the server differed from a correct server, and then what a correct server does.
 */
export function describeDeed(lapse: Lapse, records: BranchRecords): PhraseOrString {
  const { actual, correct, server, bugs } = lapse;
  const summary = summarizeStep(actual);
  const broken = findOwnBreach(lapse, [], records);
  const breach = summary.details.find(({ rule }) => rule === broken?.property);
  if (breach) return describeSummaryItem(breach);
  if (bugs.length === 0) return describeHeadline(summary);
  if (actual.event.type === 'crash')
    return `${formatAddress(server)} crashes, and its disk lacks state that a correct server saves.`;
  const act =
    describeFirstOwnAct(actual, correct) ??
    `${formatAddress(server)} handles this event differently from a correct server.`;
  const instead = describeFirstOwnAct(correct, actual);
  return instead ? phrase`${act} Without the bug, ${instead}` : act;
}

const summarizeStep = ({ event, outcome, before, after }: EventStep): EventSummary =>
  summarizeEvent(event, outcome, before, after);

/**
 * Takes two versions of an event, one with a bug and one without. Returns the sentence for the
 * first protocol rule that fires in `step` but not in `other`, or null if there is none.
 */
function describeFirstOwnAct(step: EventStep, other: EventStep): PhraseOrString | null {
  const index = step.outcome.explanations.findIndex(
    (one) =>
      !other.outcome.explanations.some((twin) =>
        isJsonEqual(one as unknown as Json, twin as unknown as Json),
      ),
  );
  const item = summarizeStep(step).details.filter((one) => 'node' in one)[index];
  return item ? describeSummaryItem(item) : null;
}
