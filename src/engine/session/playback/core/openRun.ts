import { type Branch, createBranch } from '../../../history/branch.ts';
import { type BranchManager, createBranchManager } from '../../../history/branchManager.ts';
import type { LessonDraft } from '../../../history/lessonDraft.ts';
import { createUndoHistory, type UndoHistory } from '../../../history/undoHistory.ts';
import type { Run } from '../../../scenario/run.ts';

/**
 * A run together with everything that the user has done in it. Opening a run, replacing it or
 * returning to an earlier one swaps this single object.
 */
export interface OpenRun {
  readonly branch: Branch;
  readonly branchManager: BranchManager;
  readonly history: UndoHistory;
  /** The slides and questions that the user has written for this run, or null if there are none. */
  lesson: LessonDraft | null;
}

/**
 * Creates the state for a newly opened run, with one branch and an empty undo history.
 * @param onChange called when the user does, undoes or redoes something in the run
 * @param isHalted see `createBranch`
 */
export function createOpenRun(run: Run, onChange: () => void, isHalted: () => boolean): OpenRun {
  const [branch, history] = [createBranch(run, isHalted), createUndoHistory(onChange)];
  return { branch, history, branchManager: createBranchManager(branch, history), lesson: null };
}
