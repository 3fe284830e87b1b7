import { getProtocolLabels } from '../../session/selectors/protocolLabels';
import {
  formatImportedBallot,
  getPeerName,
  type ImportedStep,
  type ImportedTrace,
} from '../../trace-import/trace';
import type { CheckedRun } from './traceState';

/** The number of lines drawn on each side of the selected one. A trace may have 100,000. */
export const VISIBLE_LINE_RADIUS = 200;

/** A message between two peers. `sent` and `received` are zero-based step indexes. */
export interface TraceArrow {
  /** Null if only the receipt was logged. */
  readonly sent: number | null;
  /** Null if the message was never received or its receipt was not logged. */
  readonly received: number | null;
  readonly step: ImportedStep;
}

/**
 * Pairs sends with receipts, assuming that identical messages arrive in the order they were sent.
 */
export function getTraceArrows({ steps }: ImportedTrace): TraceArrow[] {
  const arrows: { sent: number | null; received: number | null; step: ImportedStep }[] = [];
  const inFlight = new Map<string, number[]>();
  for (const [index, step] of steps.entries()) {
    const { peer, from, to } = step;
    if (from === null || to === null || from === to) continue;
    const key = getMessageKey(step);
    if (peer === from) {
      inFlight.set(key, [...(inFlight.get(key) ?? []), arrows.length]);
      arrows.push({ sent: index, received: null, step });
      continue;
    }
    const first = inFlight.get(key)?.shift();
    const arrow = first === undefined ? undefined : arrows[first];
    if (arrow) arrow.received = index;
    else arrows.push({ sent: null, received: index, step });
  }
  return arrows;
}

/**
 * The fields that both sender and receiver log. A vote's value is left out, because only one of
 * them may log it.
 */
function getMessageKey({ kind, from, to, position, ballot, act }: ImportedStep): string {
  return JSON.stringify([kind, act, from, to, position, ballot]);
}

/** For example, "accept 2.S3 banana, instance 1". */
export function formatStepLabel({ protocol }: ImportedTrace, step: ImportedStep): string {
  const { kind, ballot, value, position, act } = step;
  const parts = [
    act === 'reject' && kind !== 'reject' ? `${kind} (no)` : kind,
    ballot && formatImportedBallot(ballot),
    value,
  ];
  const where = position === null ? '' : `, ${getProtocolLabels(protocol).position} ${position}`;
  return parts.filter((word) => word !== null).join(' ') + where;
}

/** For example, "S2 → S1: promise 1.S1, instance 0". */
export function describeTraceStep(trace: ImportedTrace, index: number): string {
  const step = trace.steps[index];
  if (!step) return '';
  const { peer, from, to } = step;
  const who = getPeerName(trace, peer);
  // In a model's trace, a missing recipient means a broadcast. In a log line, it is just unknown.
  if (from === null || (to === null && peer === from && trace.unit === 'line'))
    return `${who}: ${formatStepLabel(trace, step)}`;
  const other =
    peer === from
      ? ` → ${to === null ? 'everybody' : getPeerName(trace, to)}`
      : ` ← ${getPeerName(trace, from)}`;
  return `${who}${from === to ? ' to itself' : other}: ${formatStepLabel(trace, step)}`;
}

/** The indexes of the earlier steps that make this step a violation. Empty if it is not one. */
export function getConflictingSteps(
  { trace, checkResult }: CheckedRun,
  index: number,
): readonly number[] {
  const { violations, possibleViolations } = checkResult;
  const lines = new Set(
    [...violations, ...possibleViolations].flatMap(({ step, because }) =>
      step === index ? because : [],
    ),
  );
  if (lines.size === 0) return [];
  return [...trace.steps.entries()].flatMap(([i, { line }]) => (lines.has(line) ? [i] : []));
}

/** One line may violate several properties, as in "SD-P2c, SD-future". */
export function groupPropertiesByStep(
  found: readonly { readonly step: number; readonly property: string }[],
): ReadonlyMap<number, string> {
  const at = (step: number) => found.filter((it) => it.step === step).map((it) => it.property);
  return new Map(found.map(({ step }) => [step, at(step).join(', ')]));
}
