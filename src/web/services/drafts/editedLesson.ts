import type { DraftSlide } from '#engine/history/captionedBranch';
import { getDraftSlides } from '#engine/history/lessonDraft';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import type { PageSession } from '../pageSession.ts';
import { encodeDraftLessonLink, isLessonEdited } from './recordDraft.ts';

/**
 * The slides of the lesson that the user is writing, as it is now. Links, embeds, files and slides
 * hold these in place of the run's own. Empty if there is no such lesson.
 */
export function getWrittenSlides(page: PageSession): readonly DraftSlide[] {
  if (page.layout.getState().view !== 'write' && !isLessonEdited(page)) return [];
  const slides = getDraftSlides(page.draft.getState(), page.record.getCaptionedBranch());
  return slides.filter(({ text }) => text !== '');
}

export const hasWrittenSlides = (page: PageSession): boolean => getWrittenSlides(page).length > 0;

/** Encodes that lesson, so that it opens at its first slide. */
export function encodeEditedLesson(page: PageSession): EncodedLink {
  const [first] = getWrittenSlides(page);
  return encodeDraftLessonLink(page, page.draft.getState(), {
    cursor: first?.eventIndex ?? 0,
    keepsPrivateParts: page.sharing.includesPrivateParts.getState(),
  });
}
