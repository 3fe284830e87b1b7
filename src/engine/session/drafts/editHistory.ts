import { toCaptionedBranch } from '../../history/captionedBranch.ts';
import { adoptLesson, copyLesson } from '../../history/copyLesson.ts';
import type { LessonDraft } from '../../history/lessonDraft.ts';
import type { EditStep, UndoneEdit, UndoStep } from '../../history/undoHistory.ts';
import type { SessionCore } from '../playback/core/sessionCore.ts';
import { describeEdit } from './describeEdit.ts';

/** Records each change to the lesson draft as a step in the open run's undo history. */
export interface EditHistory {
  /** Undoes an edit, or redoes one that was undone. It must be the latest step in that direction. */
  turn(step: EditStep | UndoneEdit): void;
  /**
   * Replaces the open run's lesson draft and, if `steps` is given, its undo history. This is not
   * recorded as an edit.
   */
  load(lesson: LessonDraft | null, steps?: readonly UndoStep[]): void;
}

export function createEditHistory(core: SessionCore): EditHistory {
  const { store, draft, open, branch } = core;
  /**
   * Identifies the text field that the latest edit typed into, while further keystrokes should join
   * the same undo step.
   */
  let typing: string | null = null;

  function show(lesson: LessonDraft | null): void {
    open().lesson = lesson;
    draft.setState(lesson, true);
    const { lesson: position, captionTopic } = store.getState();
    if (position.slides > 0) core.show(position, captionTopic);
  }

  core.onChange(() => {
    typing = null;
  });
  core.onReplace(() => {
    typing = null;
  });
  draft.subscribe((lesson) => {
    const { lesson: before, history } = open();
    if (lesson === before) return;
    const { eventIndex, toast } = store.getState();
    const { description, keystroke } = describeEdit(before, lesson, toCaptionedBranch(branch()));
    const goesOnTyping = keystroke !== null && keystroke === typing;
    const typed = goesOnTyping ? history.steps.undo.at(-1) : undefined;
    if (typed) history.turn('undo');
    history.add(typed ?? { kind: 'edit', lesson: before, eventIndex, description });
    typing = keystroke;
    show(lesson);
    // Dismiss the toast, because its buttons would now undo this edit instead.
    if (toast?.undo || toast?.offers) store.setState({ toast: null });
  });

  return {
    turn(step) {
      const { lesson, history } = open();
      const { eventIndex, run } = branch();
      const branches = core.branchManager().readAll();
      if (step.kind === 'edit') {
        const copy = lesson && copyLesson(lesson, branches);
        history.turn('undo', { ...step, kind: 'undoneEdit', lesson: copy, eventIndex });
        show(step.lesson);
      } else {
        history.turn('redo', { ...step, kind: 'edit', lesson, eventIndex });
        show(step.lesson && adoptLesson(step.lesson, run, branches));
      }
      core.moveCursor(() => branch().seek(step.eventIndex));
    },
    load(lesson, steps = open().history.steps.undo) {
      open().history.steps.undo = steps;
      show(lesson);
    },
  };
}
