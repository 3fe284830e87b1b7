import type { DraftSlide } from '#engine/history/captionedBranch';
import { getDraftSlides } from '#engine/history/lessonDraft';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import type { PageSession } from '../pageSession.ts';
import { WITHHELD_SOLUTION } from '../url/runLinks.ts';
import { encodeDraftLessonLink, isLessonEdited } from './recordDraft.ts';

/**
 * Returns the captioned slides of the lesson that the user is writing, or an empty list if there is
 * no such lesson. Links, embeds and exported files use these instead of the scenario's own slides.
 */
export function getWrittenSlides(page: PageSession): readonly DraftSlide[] {
  if (page.layout.getState().view !== 'write' && !isLessonEdited(page)) return [];
  const slides = getDraftSlides(page.draft.getState(), page.record.getCaptionedBranch());
  return slides.filter(({ text }) => text !== '');
}

export const hasWrittenSlides = (page: PageSession): boolean => getWrittenSlides(page).length > 0;

/**
 * Encodes a link to the lesson that the user is writing, which opens at the lesson's first slide.
 */
export function encodeEditedLesson(page: PageSession): EncodedLink {
  if (page.sharing.withholdsLesson()) return WITHHELD_SOLUTION;
  const [first] = getWrittenSlides(page);
  return encodeDraftLessonLink(page, page.draft.getState(), {
    cursor: first?.eventIndex ?? 0,
    keepsPrivateParts: page.sharing.includesPrivateParts.getState(),
  });
}
