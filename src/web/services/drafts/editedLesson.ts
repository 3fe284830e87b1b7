import type { DraftSlide } from '#engine/history/captionedBranch';
import type { EncodedLink } from '#engine/scenario/sharing/link/codec';
import { getDraftSlides, hasDraftEdits } from '#engine/session/drafts/lessonDraft';
import type { PageSession } from '../pageSession';
import { encodeDraftLessonLink } from './recordDraft';

/** The slides of the lesson in the editor that will be presented. Empty on every other screen. */
export function getEditedSlides({ layout, draft, record }: PageSession): readonly DraftSlide[] {
  if (layout.getState().view !== 'write') return [];
  const slides = getDraftSlides(draft.getState(), record.getCaptionedBranch());
  return slides.filter(({ text }) => text !== '');
}

/** Whether *Present* would show a lesson that the user is writing, in place of the run. */
export function hasWrittenSlides({ layout, draft, record }: PageSession): boolean {
  const branch = record.getCaptionedBranch();
  const isWriting = layout.getState().view === 'write' || hasDraftEdits(draft.getState(), branch);
  return isWriting && getDraftSlides(draft.getState(), branch).some(({ text }) => text !== '');
}

/** Encodes the lesson in the editor, so that it opens at its first slide. */
export function encodeEditedLesson(page: PageSession): EncodedLink {
  const [first] = getEditedSlides(page);
  return encodeDraftLessonLink(page, page.draft.getState(), {
    cursor: first?.eventIndex ?? 0,
    keepsPrivateParts: page.sharing.includesPrivateParts.getState(),
  });
}
