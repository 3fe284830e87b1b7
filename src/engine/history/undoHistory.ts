import type { PhraseOrString } from '#protocols/shared/phrase';
import type { SnapshotId } from '#simulator/history';
import type { RunPath } from '../scenario/sharing/replay.ts';
import type { BranchTree } from './branchTree.ts';
import type { CopiedLesson } from './copyLesson.ts';
import type { LessonDraft } from './lessonDraft.ts';

/** A state that Undo or Redo returns to, and what it thereby takes back or does again. */
interface Step {
  readonly eventIndex: number;
  /** Empty for an action that an earlier release stored. */
  readonly description: PhraseOrString;
}

/** All branches, before or after an action. */
export interface ActionStep<Path = readonly SnapshotId[]> extends Step {
  readonly tree: BranchTree<Path>;
  /** The event that Back to the latest led to; null outside a visit. */
  readonly visitFrom: number | null;
}

/** The last of the actions that a what-if has made again, until the cursor has reached it. */
export interface KeptAhead {
  readonly eventIndex: number;
  readonly id: SnapshotId | undefined;
}

export interface LiveAction extends ActionStep {
  readonly kind: 'action';
  readonly keptAhead: KeptAhead | null;
}

/** An action in a form that outlasts a reload. Its branches are replayed when Undo reaches it. */
export interface CopiedAction extends ActionStep<RunPath> {
  readonly kind: 'copied';
  /** If the action added a client, the number of clients in the state that the step returns to. */
  readonly clerks?: number | undefined;
}

/** The slides and questions before an edit. */
export interface EditStep extends Step {
  readonly kind: 'edit';
  readonly lesson: LessonDraft | null;
  readonly description: string;
}

/** The slides and questions after an edit that Undo has taken back. They are a copy, because Undo may go on to remove their events. */
export interface UndoneEdit extends Step {
  readonly kind: 'undoneEdit';
  readonly lesson: CopiedLesson | null;
  readonly description: string;
}

export type UndoStep = LiveAction | CopiedAction | EditStep;

/** Redo of something that leads to another run. */
export interface ReturnStep {
  readonly kind: 'return';
  reopen(): void;
}

export type RedoStep = LiveAction | CopiedAction | UndoneEdit | ReturnStep;

export type Direction = 'undo' | 'redo';

/** What the user has done in one run, in order: the latest step of each list comes last. */
export interface UndoHistory {
  readonly steps: { undo: readonly UndoStep[]; redo: readonly RedoStep[] };
  /** Adds what the user has just done, which ends Redo. */
  add(step: UndoStep): void;
  /** Notes a change of the user's that is no step of its own. */
  noteChange(): void;
  /** Removes the latest step of a direction. Its inverse becomes the latest of the other. */
  turn(direction: Direction, inverse?: UndoStep | UndoneEdit): void;
}

/** @param onChange called when the user has done, undone or redone something */
export function createUndoHistory(onChange: () => void): UndoHistory {
  const steps: UndoHistory['steps'] = { undo: [], redo: [] };
  return {
    steps,
    noteChange: onChange,
    add(step) {
      Object.assign(steps, { undo: [...steps.undo, step], redo: [] });
      onChange();
    },
    turn(direction, inverse) {
      const other = direction === 'undo' ? 'redo' : 'undo';
      Object.assign(steps, {
        [direction]: steps[direction].slice(0, -1),
        ...(inverse && { [other]: [...steps[other], inverse] }),
      });
      onChange();
    },
  };
}

/** Whether the step is one that Undo or Redo makes by replaying the run with another number of clients. */
export const addsClient = (
  step: UndoStep | RedoStep | undefined,
): step is CopiedAction & { clerks: number } =>
  step?.kind === 'copied' && step.clerks !== undefined;
