import { bisector } from 'd3-array';
import type { ImportedStep } from '#coursework/lab-checker/trace';
import type { StepIndex } from './stepFilters.ts';

/**
 * A change in which slots a peer keeps. From `step` on, the peer holds nothing before `column`,
 * which is an index into the trace's sorted slots.
 */
interface Change {
  readonly step: number;
  readonly column: number;
}

interface PeerLog {
  readonly held: Set<number>;
  /**
   * The index, in the trace's sorted slots, just after the highest slot that the peer has deleted.
   */
  deletedEnd: number;
  readonly changes: Change[];
}

/**
 * Whether the step makes its peer store something for the step's slot, such as a promise, a vote or
 * a decision.
 */
const addsEntry = ({ act, peer, from }: ImportedStep): boolean =>
  act === 'decide' ||
  act === 'decided' ||
  (peer === from && (act === 'promise' || act === 'accept' || act === 'accepted'));

const byStep = bisector(({ step }: Change) => step);

/**
 * Returns a function that gives the first slot that a peer still keeps at a step, as an index into
 * the trace's slots. A trace does not log this garbage-collection point, so it is inferred from the
 * deletions. Returns null if the trace has no deletions.
 */
export function followFirstKept({
  trace,
  slots,
}: StepIndex): ((peer: number, step: number) => number) | null {
  if (!trace.steps.some(({ act }) => act === 'forget')) return null;
  const columns = new Map<number | null, number>(slots.map((slot, column) => [slot, column]));
  const logs = trace.names.map((): PeerLog => ({ held: new Set(), deletedEnd: 0, changes: [] }));
  for (const [index, step] of trace.steps.entries()) {
    const log = logs[step.peer - 1];
    const column = columns.get(step.position);
    if (!log || column === undefined) continue;
    const before = log.changes.at(-1)?.column ?? 0;
    let first = before;
    if (step.act === 'forget') {
      log.held.delete(column);
      log.deletedEnd = Math.max(log.deletedEnd, column + 1);
      while (first < log.deletedEnd && !log.held.has(first)) first++;
    } else if (addsEntry(step)) {
      log.held.add(column);
      first = Math.min(first, column);
    }
    if (first !== before) log.changes.push({ step: index, column: first });
  }
  return (peer, step) => {
    const changes = logs[peer - 1]?.changes ?? [];
    return changes[byStep.right(changes, step) - 1]?.column ?? 0;
  };
}
