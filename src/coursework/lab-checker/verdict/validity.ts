import { formatThousands } from '#protocols/shared/ruleText';
import { usesOneBallotForAllSlots } from '../lineKinds';
import { citeLines, formatImportedValue, formatSlotSuffix } from '../properties/sentenceParts';
import type { ImportedRun } from '../runs/parseLog';
import { NULL_VALUE } from '../runs/statement';
import {
  type ImportedFile,
  type ImportedStep,
  type ImportedTrace,
  type LineLocation,
  locateLine,
} from '../trace';

/**
 * What a run shows about validity: whether each decided value has a `start` line. It never changes
 * the verdict, because a correct library may decide no-ops that its application did not start.
 */
export interface Validity {
  readonly status: 'ok' | 'warning' | 'unchecked';
  readonly message: string;
  /** The first decision of a value that nobody started. Null unless the status is `warning`. */
  readonly unstarted: UnstartedDecision | null;
}

interface UnstartedDecision extends LineLocation {
  readonly slot: number;
  readonly value: string;
}

type Decision = ImportedStep & { readonly position: number; readonly value: string };

export function checkValidity(run: ImportedRun, files: readonly ImportedFile[]): Validity {
  const { trace } = run;
  const obstacle = findObstacle(run);
  if (obstacle) return reportUnchecked(obstacle);
  const decisions = trace.steps.filter(isDecision);
  if (decisions.length === 0) return reportUnchecked('the log shows no decided value');

  const unstarted = findUnstartedDecisions(trace, decisions);
  if (unstarted.length === 0) return reportOk(decisions);
  const lateLines = new Set(trace.lateLines);
  const ownUnstarted = unstarted.filter(({ line }) => !lateLines.has(line));
  const [first] = ownUnstarted;
  if (!first) return reportUnchecked('some decisions may belong to the previous run');
  if (mayLackStarts(run)) return reportUnchecked('"start" lines may be missing from the log');
  return {
    status: 'warning',
    message: describeUnstarted(trace, first, ownUnstarted),
    unstarted: { ...locateLine(files, first.line), slot: first.position, value: first.value },
  };
}

/** Says why the run has no `start` lines to compare its decisions with, or returns null. */
function findObstacle({ trace, reading }: ImportedRun): string | null {
  if (trace.unit === 'state') return 'a trace of states does not show which values were started';
  // The reader makes `start` steps from client requests, whose text is not the value in the log.
  if (reading?.isDslabs || trace.clients) return 'that is not supported for a DSLabs log';
  if (trace.isSearch) return 'the log mixes many executions';
  return trace.steps.some(isStart) ? null : 'the log has no "start" line with a value';
}

const isStart = ({ act, value }: ImportedStep): boolean => act === 'start' && value !== null;

const isDecision = (step: ImportedStep): step is Decision =>
  (step.act === 'decide' || step.act === 'decided') &&
  step.position !== null &&
  step.value !== null;

/** A start without a slot counts for every slot. Its order does not matter, since it may be logged late. */
function findUnstartedDecisions(trace: ImportedTrace, decisions: readonly Decision[]): Decision[] {
  const toKey = (slot: number | null, value: string | null): string => `${slot} ${value}`;
  const started = new Set(trace.steps.filter(isStart).map((it) => toKey(it.position, it.value)));
  return decisions.filter(
    ({ position, value }) =>
      value !== NULL_VALUE &&
      !started.has(toKey(position, value)) &&
      !started.has(toKey(null, value)),
  );
}

/** A start precedes its decision, so a file that ends early hides it only from another file's decision. */
function mayLackStarts({ trace, reading }: ImportedRun): boolean {
  const hasTruncatedPeer = trace.isMerged && Boolean(reading?.truncatedFiles.length);
  return trace.shows !== 'all' || hasTruncatedPeer || Boolean(reading?.isUnmatched);
}

function reportUnchecked(cause: string): Validity {
  const message = `Validity was not checked, because ${cause}.`;
  return { status: 'unchecked', message, unstarted: null };
}

function reportOk(decisions: readonly Decision[]): Validity {
  const exemption = decisions.some(({ value }) => value === NULL_VALUE) ? ' other than null' : '';
  const message = `Validity holds: every decided value${exemption} in the log was started.`;
  return { status: 'ok', message, unstarted: null };
}

function describeUnstarted(
  trace: ImportedTrace,
  first: Decision,
  all: readonly Decision[],
): string {
  const slotCount = new Set(all.map(({ position }) => position)).size;
  const slots = usesOneBallotForAllSlots(trace.protocol) ? 'slots' : 'instances';
  const place = `${formatSlotSuffix(trace, first.position)} ${citeLines(trace, first.line)}`;
  return [
    `Validity may be violated: ${formatImportedValue(first.value)} is decided${place}, but nobody started it there.`,
    ...(slotCount > 1 ? [`In all, ${formatThousands(slotCount)} ${slots} have such a value.`] : []),
    'That is a bug, unless the value is your library’s own no-op.',
  ].join(' ');
}
