import { keyedHash } from '#lib/random';
import { ensureNonZero } from './fingerprint.ts';
import type { RowIds, RowModel } from './rowModel.ts';
import type { Fingerprint } from './stateSpace.ts';
import {
  EMPTY_VERDICT,
  encodeStep,
  getStepId,
  type StateRow,
  type StateSpace,
  type StateVerdict,
  setRowLength,
} from './stateSpace.ts';
import { addStep, createStepList } from './stepList.ts';

/**
 * Wraps a model whose states are rows of numbers as a `StateSpace` that the model checker can
 * search. An action is the zero-based index of a successor state.
 */
export function createModelSpace(model: RowModel): StateSpace<number> {
  const canonical = (row: RowIds) => model.canonical?.(row) ?? row;
  const roots = model.initial().map(canonical);
  const steps = createStepList();
  const successors: RowIds[] = [];
  const verdicts: StateVerdict[] = [EMPTY_VERDICT];

  function verdictOf(broken: string): number {
    const id = verdicts.findIndex((verdict) => verdict.broken === broken);
    return id >= 0 ? id : verdicts.push({ ...EMPTY_VERDICT, broken }) - 1;
  }

  return {
    roots: roots.length,
    root: (index, out) => write(roots[index] as RowIds, out),
    list(row) {
      steps.count = 0;
      model.expand(getRowIds(row), (next) => {
        const ids = canonical(next);
        const { high, low } = rowFingerprint(ids);
        successors[steps.count] = ids;
        addStep(steps, encodeStep('step', steps.count), high, low, 0);
      });
      return steps;
    },
    take: (_row, step, out) => write(successors[step] as RowIds, out),
    fingerprint: (row) => rowFingerprint(getRowIds(row)),
    check(row) {
      const broken = model.broken?.(getRowIds(row)) ?? null;
      return broken === null ? 0 : verdictOf(broken);
    },
    verdict: (id) => verdicts[id] as StateVerdict,
    property: String,
    action: getStepId,
    code: (ordinal) => encodeStep('step', ordinal),
    cuts: new Set(),
    bytes: 0,
    coverage: { handlerCalls: 0, nodes: 0, wires: 0, ghosts: 0 },
  };
}

export function getRowIds(row: StateRow): RowIds {
  return Array.from(row.ids.subarray(0, row.length));
}

function write(ids: RowIds, out: StateRow): void {
  setRowLength(out, ids.length);
  out.ids.set(ids);
}

/** Returns the fingerprint of a state, by hashing the numbers of its row in order. */
export function rowFingerprint(ids: readonly number[]): Fingerprint {
  return ensureNonZero({
    high: keyedHash(1, ...ids) | 0,
    low: keyedHash(2, ids.length, ...ids) | 0,
  });
}
