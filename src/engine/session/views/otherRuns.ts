import type { UndoHistory } from '../../history/undoHistory.ts';
import { isOwnRun } from '../../scenario/runKinds.ts';
import type { OtherRun, SessionState } from '../state/state.ts';

/**
 * Returns the runs that *Compare* can show below the open one. The first is the default: the branch
 * that the user came from, or else the run without its bugs, or else the run without the user's
 * latest fault or repair.
 */
export function listOtherRuns(state: SessionState, history: UndoHistory): readonly OtherRun[] {
  const { scenario, branches, trace, records, player } = state;
  // Another outcome would give away the solution of a puzzle or an exercise.
  if (scenario.challenge || player === 'loading') return [];
  const ids = branches.flatMap(({ id, isCurrent }) => (isCurrent ? [] : id)).reverse();
  // The branch on which the user clicked is not always the new branch's parent.
  const origin = history.steps.undo.findLast(
    (step) => step.kind !== 'edit' && ids.includes(step.tree.current),
  );
  const others = new Set<OtherRun>(
    origin && 'tree' in origin ? [origin.tree.current, ...ids] : ids,
  );
  if (!isOwnRun(scenario)) return [...others];
  if ([scenario.cluster, ...trace.rules].some(({ broken }) => broken.length > 0))
    others.add('bugs');
  if (records.isDeparture(trace.actions.at(-1) ?? 0)) others.add('lastFault');
  return [...others];
}
