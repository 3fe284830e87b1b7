import type { PhraseOrString } from '../paxos/phrase';
import { createTraceLedger, type ImportedChoice, type TraceLedger } from './ledger';
import { inferLogCoverage } from './logCoverage';
import { IMPORTED_PROPERTIES } from './properties';
import type { ImportedProperty, LineCheckContext, PropertyFailure } from './property';
import type { ImportedStep, ImportedTrace } from './trace';

/** The first line that violates a property. */
export interface ImportedViolation {
  readonly property: string;
  /** One-sentence statement of the property. */
  readonly says: string;
  /** Line or state number of the violating step. */
  readonly line: number;
  /** 0-based index of that step. */
  readonly step: number;
  /** The instance or slot; null if the line concerns all of them or none. */
  readonly slot: number | null;
  /** One-sentence explanation of the violation. */
  readonly sentence: PhraseOrString;
  /** The earlier lines that the explanation cites. */
  readonly because: readonly number[];
}

export interface ImportedPropertyVerdict {
  readonly property: string;
  readonly says: string;
  /** Number of lines checked. 0 means the trace has no evidence about this property. */
  readonly judged: number;
  /**
   * Number of lines that could not be checked, because the events they depend on may not have been
   * logged.
   */
  readonly untold: number;
  readonly violation: ImportedViolation | null;
  /**
   * The first violation that holds only if every message was logged, which the trace does not
   * declare.
   */
  readonly doubt: ImportedViolation | null;
}

export interface TraceCheckResult {
  /** One per property, in the order of the property list. */
  readonly verdicts: readonly ImportedPropertyVerdict[];
  /** The first violation of each property, sorted by line. Start debugging at the first. */
  readonly violations: readonly ImportedViolation[];
  /**
   * Violations that hold only if every message was logged. Excludes properties that are definitely
   * violated.
   */
  readonly possibleViolations: readonly ImportedViolation[];
  /** The chosen values, with the line on which each became chosen. */
  readonly chosen: readonly (ImportedChoice & { readonly position: number })[];
}

interface Tally {
  readonly property: ImportedProperty;
  judged: number;
  untold: number;
  violation: ImportedViolation | null;
  doubt: ImportedViolation | null;
}

/**
 * Checks each line against the lines before it. Reports only the first violation of each property.
 */
export function checkImportedTrace(trace: ImportedTrace): TraceCheckResult {
  const ledger = createTraceLedger(trace);
  const coverage = inferLogCoverage(trace);
  const fullLedger = trace.isMerged ? createFullLedger(trace) : null;
  const tallies = IMPORTED_PROPERTIES.map((property): Tally => {
    return { property, judged: 0, untold: 0, violation: null, doubt: null };
  });
  const chosen: (ImportedChoice & { position: number })[] = [];
  for (const [index, step] of trace.steps.entries()) {
    let choice: ImportedChoice | null = null;
    for (const when of ['before', 'after'] as const) {
      if (when === 'after') choice = ledger.note(step);
      for (const tally of tallies) {
        if (tally.violation || tally.property.when !== when) continue;
        const context = { trace, step, ledger, coverage, fullLedger, choice };
        checkProperty(tally, context, index);
      }
    }
    if (choice && step.position !== null) chosen.push({ ...choice, position: step.position });
  }
  const verdicts = tallies.map(verdictOf);
  return {
    verdicts,
    violations: sortByStep(verdicts.map(({ violation }) => violation)),
    possibleViolations: sortByStep(verdicts.map(({ doubt }) => doubt)),
    chosen,
  };
}

function createFullLedger(trace: ImportedTrace): TraceLedger {
  const ledger = createTraceLedger(trace);
  for (const step of trace.steps) ledger.note(step);
  return ledger;
}

function checkProperty(tally: Tally, context: LineCheckContext, index: number): void {
  const result = tally.property.check(context);
  if (result === null) return;
  if (result === 'untold') {
    tally.untold++;
    return;
  }
  const { trace, step } = context;
  const found = result === 'holds' ? null : violationOf(tally.property, result, step, index);
  if (result !== 'holds' && result.assumesCompleteTrace && trace.shows !== 'all')
    tally.doubt ??= found;
  else {
    tally.judged++;
    tally.violation = found;
  }
}

function violationOf(
  { id, says }: ImportedProperty,
  { sentence, because }: PropertyFailure,
  { line, position: slot }: ImportedStep,
  step: number,
): ImportedViolation {
  return { property: id, says, line, step, slot, sentence, because };
}

function verdictOf({ property, violation, doubt, ...counts }: Tally): ImportedPropertyVerdict {
  const { id, says } = property;
  return { property: id, says, ...counts, violation, doubt: violation ? null : doubt };
}

/** Violations on the same line keep the order of the property list. */
function sortByStep(found: readonly (ImportedViolation | null)[]): ImportedViolation[] {
  return found.flatMap((it) => it ?? []).sort((a, b) => a.step - b.step);
}
