import { renderPhrase } from '../paxos/phrase';
import { formatThousands } from '../paxos/ruleText';
import type { ImportedLog, LineStats } from './parseLog';
import { formatPeerNames } from './sentenceParts';
import { formatLineReference } from './trace';
import type { CheckedRun, InputGap, RunVerdict } from './verdict';

// The sentences of a verdict, shared by the page and the command line.

export interface InconclusiveReason {
  readonly code: 'truncated' | 'stale' | 'not-understood' | 'possible-violation' | 'no-agreement';
  readonly problem: string;
  /** What to log or set next. */
  readonly advice: string;
}

const count = (number: number, noun: string) =>
  `${formatThousands(number)} ${noun}${number === 1 ? '' : 's'}`;

/** "run 2 (TestDeaf): ok. No safety property is violated." */
export function formatRunVerdict({ run, title, verdict, summary }: RunVerdict): string {
  return `run ${run}${title === null ? '' : ` (${title})`}: ${verdict}. ${summary}`;
}

export function summarizeRun(
  { trace, checkResult }: CheckedRun,
  reasons: readonly InconclusiveReason[],
): string {
  const [first] = checkResult.violations;
  if (!first) return reasons[0]?.problem ?? 'No safety property is violated.';
  return `${first.property} is violated on ${formatLineReference(trace, first.line)}: ${renderPhrase(first.sentence)}`;
}

export function summarizeReading({ lines, read, unread }: LineStats): string {
  const invalid =
    unread.length > 0 ? `; ${formatThousands(unread.length)} could not be parsed` : '';
  return `Understood ${formatThousands(read)} of ${count(lines, 'line')}${invalid}.`;
}

export function summarizeChecks(
  checked: readonly string[],
  unchecked: readonly string[],
  events: number,
): string {
  return `Checked ${checked.length} of ${checked.length + unchecked.length} properties on ${count(events, 'event')}.`;
}

export function listAssumptions({ trace }: CheckedRun): string[] {
  const { acceptors, isDeclared } = trace.voters;
  return isDeclared ? [] : [`The acceptors are ${formatPeerNames(trace, acceptors)}.`];
}

export function listNotes(_run: CheckedRun, { lineStats: { unread } }: ImportedLog): string[] {
  return unread.length > 0 ? [`${count(unread.length, 'line')} could not be parsed.`] : [];
}

export function listInconclusiveReasons(
  { trace, checkResult }: CheckedRun,
  { lineStats }: ImportedLog,
  gaps: readonly InputGap[],
  isAgreementChecked: boolean,
): InconclusiveReason[] {
  const reasons = gaps.map(describeGap);
  if (lineStats.unread.length > lineStats.read)
    reasons.push({
      code: 'not-understood',
      problem: 'Most lines were not understood.',
      advice: 'Add patterns for them.',
    });
  const [possible] = checkResult.possibleViolations;
  if (possible)
    reasons.push({
      code: 'possible-violation',
      problem: `${possible.property} may be violated on ${formatLineReference(trace, possible.line)}: ${renderPhrase(possible.sentence)}`,
      advice:
        'Log every message, including those a peer sends to itself, then add "complete": true to the cluster line.',
    });
  if (!isAgreementChecked)
    reasons.push({
      code: 'no-agreement',
      problem: 'Agreement could not be checked, because no value is seen to be chosen or decided.',
      advice: 'Log each decision with its value, or every accept request and its reply.',
    });
  return reasons;
}

function describeGap(gap: InputGap): InconclusiveReason {
  return gap.type === 'stale'
    ? {
        code: 'stale',
        problem: 'The log may have changed since it was read.',
        advice: 'Open it again, or restart paxoscope watch.',
      }
    : {
        code: 'truncated',
        problem: `The end of ${gap.file || 'the log'} was not read.`,
        advice: 'Check the complete file once the test has finished.',
      };
}
