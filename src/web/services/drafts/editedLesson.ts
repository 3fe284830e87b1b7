import type { DraftSlide } from '#engine/history/captionedBranch';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import { getDraftSlides } from '#engine/session/drafts/lessonDraft';
import type { PageSession } from '../pageSession';
import { encodeDraftLessonLink } from './recordDraft';

/** The slides of the lesson in the editor that will be presented. Empty on every other screen. */
export function getEditedSlides({ layout, draft, record }: PageSession): readonly DraftSlide[] {
  if (layout.getState().view !== 'write') return [];
  const slides = getDraftSlides(draft.getState(), record.getCaptionedBranch());
  return slides.filter(({ text }) => text !== '');
}

/** Encodes the lesson in the editor, so that it opens at its first slide. */
export function encodeEditedLesson(page: PageSession): Promise<EncodedLink> {
  const [first] = getEditedSlides(page);
  return encodeDraftLessonLink(page, page.draft.getState(), first?.eventIndex ?? 0);
}
