import { createStateRow, type StateRow, type StateSpace, type StepList } from './stateSpace.ts';
import type { EncodedPath } from './tables/parentTable.ts';

/**
 * Replays a path, skipping steps that are not enabled. Returns the steps taken until `property` is
 * violated (or, if it is null, until a goal is reached). Returns null if that never happens.
 */
export function replayLeniently<A>(
  space: StateSpace<A>,
  path: EncodedPath,
  property: string | null,
): number[] | null {
  const row = createStateRow();
  const next = createStateRow();
  const done: number[] = [];
  space.root(path.root, row);
  if (isTargetReached(space, row, property)) return done;
  for (const code of path.codes) {
    const steps = space.list(row);
    const step = findStep(steps, code);
    if (step < 0) continue;
    done.push(code);
    if (violates(space, steps, step, property)) return done;
    advance(space, row, step, next);
    if (isTargetReached(space, row, property)) return done;
  }
  return null;
}

/**
 * Replays a path from the first initial state, leaving the final state in `row`. Returns false if a
 * step is not enabled.
 */
export function replayPath<A>(space: StateSpace<A>, path: readonly A[], row: StateRow): boolean {
  const next = createStateRow();
  space.root(0, row);
  for (const action of path) {
    const step = findStep(space.list(row), space.code(action));
    if (step < 0) return false;
    advance(space, row, step, next);
  }
  return true;
}

/**
 * Applies a step to the state in `row`, in place. `step` is an index into the list most recently
 * returned by `space.list(row)`.
 */
function advance<A>(space: StateSpace<A>, row: StateRow, step: number, spare: StateRow): void {
  space.take(row, step, spare);
  const { ids, length } = row;
  row.ids = spare.ids;
  row.length = spare.length;
  spare.ids = ids;
  spare.length = length;
}

function findStep(steps: StepList, code: number): number {
  for (let i = 0; i < steps.count; i++) if (steps.codes[i] === code) return i;
  return -1;
}

function violates<A>(
  space: StateSpace<A>,
  steps: StepList,
  step: number,
  property: string | null,
): boolean {
  const broken = steps.broken[step] as number;
  return broken !== 0 && space.property(broken) === property;
}

function isTargetReached<A>(space: StateSpace<A>, row: StateRow, property: string | null): boolean {
  const { broken, isGoal } = space.verdict(space.check(row));
  return property === null ? isGoal : broken === property;
}
