import {
  findGap,
  getDraftQuestions,
  getDraftSlides,
  isDraftQuestion,
} from '#engine/history/lessonDraft';
import { findSlideOfQuestion } from '#engine/session/drafts/editDraft';
import type { Session } from '#engine/session/session';

/**
 * Returns a notice that lists the slides and questions that will be missing from the lesson's file
 * or link, with the reason for each. Returns undefined if nothing is left out.
 */
export function describeLeftOut({ draft, record, store, branches }: Session): string | undefined {
  const [lesson, branch] = [draft.getState(), record.getCaptionedBranch()];
  if (!lesson) return undefined;
  const slides = getDraftSlides(lesson, branch);
  const sentences = [...slides, ...getDraftQuestions(lesson, branch)].flatMap((stop) => {
    const gap = findGap(stop);
    if (gap === null) return [];
    if (!isDraftQuestion(stop))
      return `Slide ${slides.indexOf(stop) + 1} is left out, because it has ${gap}.`;
    const slide = findSlideOfQuestion(slides, stop);
    const place = slide ? `of slide ${slides.indexOf(slide) + 1}` : `at event ${stop.eventIndex}`;
    return `A question ${place} is left out, because it has ${gap}.`;
  });
  const written = [
    ...lesson.notes.filter(({ text, notes }) => text || notes),
    ...lesson.questions.filter(({ options }) => options.length > 0),
  ].filter(({ eventIndex, snapshot }) => branch.idAt(eventIndex) !== snapshot);
  for (const { id, name } of store.getState().branches) {
    const reader = branches.read(id);
    if (written.some(({ eventIndex, snapshot }) => reader?.idAt(eventIndex) === snapshot))
      sentences.push(
        `What you wrote on the branch “${name}” is left out, because a lesson has only one branch.`,
      );
  }
  return sentences.join(' ') || undefined;
}

/**
 * Appends the notice about omitted slides and questions, if there is one, to the status message
 * shown after a file or link was created.
 */
export const addLeftOut = (status: string, leftOut: string | undefined): string =>
  leftOut ? `${status} ${leftOut}` : status;
