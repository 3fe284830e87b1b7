import { type Branch, createBranch } from '../../../history/branch.ts';
import { type BranchManager, createBranchManager } from '../../../history/branchManager.ts';
import type { LessonDraft } from '../../../history/lessonDraft.ts';
import { createUndoHistory, type UndoHistory } from '../../../history/undoHistory.ts';
import type { Run } from '../../../scenario/run.ts';

/** A run with all that the user has done in it. Opening, replacing and returning swap this one object. */
export interface OpenRun {
  readonly branch: Branch;
  readonly branchManager: BranchManager;
  readonly history: UndoHistory;
  /** What the user has written about the run. */
  lesson: LessonDraft | null;
}

/** @param onChange called when the user has done, undone or redone something in it */
export function createOpenRun(run: Run, onChange: () => void): OpenRun {
  const [branch, history] = [createBranch(run), createUndoHistory(onChange)];
  return { branch, history, branchManager: createBranchManager(branch, history), lesson: null };
}
