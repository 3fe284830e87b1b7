/*
 * Adds or replaces a slide or a question in a lesson draft. These functions are separate from the
 * editor's other edits in `editDraft.ts`, because opening a saved run also needs them.
 */

import type {
  CaptionedBranch,
  DraftPosition,
  DraftQuestion,
  DraftSlide,
} from '../../history/captionedBranch.ts';
import {
  type DraftStop,
  type Edit,
  getDraftForBranch,
  isDraftQuestion,
  isSameSlidePosition,
  type LessonDraft,
} from '../../history/lessonDraft.ts';

function withEdit<T extends DraftPosition>(
  edits: readonly Edit<T>[],
  branch: CaptionedBranch,
  changed: T,
): readonly Edit<T>[] {
  const snapshot = branch.idAt(changed.eventIndex);
  if (snapshot === undefined) return edits;
  const others = edits.filter(
    (edit) => edit.snapshot !== snapshot || !isSameSlidePosition(edit, changed),
  );
  return [...others, { ...changed, snapshot }];
}

/**
 * Returns the lesson draft with this slide added or replaced. A slide with no text, drawing options
 * or notes counts as removed.
 */
export function setDraftSlide(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  slide: DraftSlide,
): LessonDraft {
  const current = getDraftForBranch(draft, branch);
  return { ...current, notes: withEdit(current.notes, branch, slide) };
}

export function setDraftQuestion(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  question: DraftQuestion,
): LessonDraft {
  const current = getDraftForBranch(draft, branch);
  return { ...current, questions: withEdit(current.questions, branch, question) };
}

export const setDraftStop = (
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  stop: DraftStop,
): LessonDraft =>
  isDraftQuestion(stop)
    ? setDraftQuestion(draft, branch, stop)
    : setDraftSlide(draft, branch, stop);
