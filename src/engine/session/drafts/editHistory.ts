import { toCaptionedBranch } from '../../history/captionedBranch';
import type { LessonDraft } from '../../history/lessonDraft';
import type { Direction, EditStep, UndoStep } from '../../history/undoHistory';
import type { SessionCore } from '../playback/core/sessionCore';
import { describeEdit } from './describeEdit';

/** Makes each change of the draft's store a step of the open run's history. */
export interface EditHistory {
  /** Undoes or redoes an edit, which must be the latest step in that direction. */
  turn(direction: Direction, step: EditStep): void;
  /** Replaces what is written about the open run, and its whole history. That is no edit. */
  load(lesson: LessonDraft | null, steps?: readonly UndoStep[]): void;
}

export function createEditHistory(core: SessionCore): EditHistory {
  const { store, draft, open, branch } = core;
  /** What the latest edit was typing, as long as further keys belong to it. */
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
    // Its buttons would now take back this edit.
    if (toast?.undo || toast?.offers) store.setState({ toast: null });
  });

  return {
    turn(direction, step) {
      const { lesson, history } = open();
      history.turn(direction, { ...step, lesson, eventIndex: branch().eventIndex });
      show(step.lesson);
      core.moveCursor(() => branch().seek(step.eventIndex));
    },
    load(lesson, steps = open().history.steps.undo) {
      open().history.steps.undo = steps;
      show(lesson);
    },
  };
}
