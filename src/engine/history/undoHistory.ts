import type { PhraseOrString } from '#protocols/shared/phrase';
import type { SnapshotId } from '#simulator/history';
import type { RunPath } from '../scenario/sharing/replay.ts';
import type { BranchTree } from './branchTree.ts';
import type { CopiedLesson } from './copyLesson.ts';
import type { LessonDraft } from './lessonDraft.ts';

/**
 * The fields that all undo and redo steps share: the cursor position to restore, and a description
 * of what is undone or redone.
 */
interface Step {
  readonly eventIndex: number;
  /**
   * Describes the action or edit that this step undoes or redoes. It is empty for an action that an
   * earlier release stored.
   */
  readonly description: PhraseOrString;
}

/**
 * An undo or redo step for an action on a run. It holds all branches as they were before the action
 * (for Undo) or after it (for Redo).
 */
export interface ActionStep<Path = readonly SnapshotId[]> extends Step {
  readonly tree: BranchTree<Path>;
  /**
   * If the user was temporarily viewing an earlier event, this is the index of the event that *Back
   * to the latest* returns to. Otherwise it is null.
   */
  readonly visitFrom: number | null;
}

/**
 * Identifies the last of the user's actions that were replayed ahead of the cursor, on the new
 * branch that a change in the past created. It is kept until the cursor reaches that action.
 */
export interface KeptAhead {
  readonly eventIndex: number;
  readonly id: SnapshotId | undefined;
}

export interface LiveAction extends ActionStep {
  readonly kind: 'action';
  readonly keptAhead: KeptAhead | null;
}

/**
 * An undo or redo step for an action, in a portable form that survives a reload. Its branches are
 * replayed only when Undo reaches the step.
 */
export interface CopiedAction extends ActionStep<RunPath> {
  readonly kind: 'copied';
  /**
   * The number of clients in the state that this step restores. It is set only if the action added
   * a client.
   */
  readonly clerks?: number | undefined;
}

/**
 * An undo step for an edit of a lesson. It holds the lesson's slides and questions as they were
 * before the edit.
 */
export interface EditStep extends Step {
  readonly kind: 'edit';
  readonly lesson: LessonDraft | null;
  readonly description: string;
}

/**
 * A redo step for an edit of a lesson. It holds the slides and questions as they were after the
 * edit. They are stored as a portable copy, because further undoing may remove the events that they
 * refer to.
 */
export interface UndoneEdit extends Step {
  readonly kind: 'undoneEdit';
  readonly lesson: CopiedLesson | null;
  readonly description: string;
}

export type UndoStep = LiveAction | CopiedAction | EditStep;

/**
 * A redo step that reopens another run. It is used after Undo has left that run and returned to
 * this one.
 */
export interface ReturnStep {
  readonly kind: 'return';
  reopen(): void;
}

export type RedoStep = LiveAction | CopiedAction | UndoneEdit | ReturnStep;

export type Direction = 'undo' | 'redo';

/** 1 if a step was done or redone, -1 if one was undone, and 0 for any other change. */
type HistoryMove = -1 | 0 | 1;

/** The undo and redo stacks of one run. The latest step of each stack is its last element. */
export interface UndoHistory {
  readonly steps: { undo: readonly UndoStep[]; redo: readonly RedoStep[] };
  /** Pushes a step for what the user has just done, and clears the redo stack. */
  add(step: UndoStep): void;
  /**
   * Reports that the user changed something that has no undo step of its own, by calling the
   * history's `onChange`.
   * @param move see `getLastMove`
   */
  noteChange(move?: HistoryMove): void;
  /** Returns how the latest change moved through the history. */
  getLastMove(): HistoryMove;
  /**
   * Pops the latest step from the undo or redo stack. If `inverse` is given, it is pushed onto the
   * other stack.
   */
  turn(direction: Direction, inverse?: UndoStep | UndoneEdit): void;
}

/**
 * Creates an empty undo history for a run.
 * @param onChange called when the user has done, undone or redone something
 */
export function createUndoHistory(onChange: () => void): UndoHistory {
  const steps: UndoHistory['steps'] = { undo: [], redo: [] };
  let lastMove: HistoryMove = 0;

  function noteChange(move: HistoryMove = 0): void {
    lastMove = move;
    onChange();
  }

  return {
    steps,
    noteChange,
    getLastMove: () => lastMove,
    add(step) {
      Object.assign(steps, { undo: [...steps.undo, step], redo: [] });
      noteChange(1);
    },
    turn(direction, inverse) {
      const other = direction === 'undo' ? 'redo' : 'undo';
      Object.assign(steps, {
        [direction]: steps[direction].slice(0, -1),
        ...(inverse && { [other]: [...steps[other], inverse] }),
      });
      noteChange(direction === 'undo' ? -1 : 1);
    },
  };
}

/**
 * Whether this undo or redo step is for adding a client. Such a step is performed by replaying the
 * run with a different number of clients.
 */
export const addsClient = (
  step: UndoStep | RedoStep | undefined,
): step is CopiedAction & { clerks: number } =>
  step?.kind === 'copied' && step.clerks !== undefined;
