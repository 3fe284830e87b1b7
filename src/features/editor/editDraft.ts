import {
  type CaptionedBranch,
  type DraftSlide,
  getDraftForBranch,
  getDraftSlides,
  isSameSlidePosition,
  type LessonDraft,
} from '../../session/lessonDraft';

/** A slide without text or highlights is removed. */
export function setDraftSlide(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  slide: DraftSlide,
): LessonDraft {
  const snapshot = branch.idAt(slide.eventIndex);
  const current = getDraftForBranch(draft, branch);
  if (snapshot === undefined) return current;
  const others = current.notes.filter(
    (note) => note.snapshot !== snapshot || !isSameSlidePosition(note, slide),
  );
  return { ...current, notes: [...others, { ...slide, snapshot }] };
}

export const removeDraftSlide = (
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  { eventIndex, order }: DraftSlide,
): LessonDraft => setDraftSlide(draft, branch, { eventIndex, order, text: '' });

/** Leaves room for about a thousand slides between two script steps. */
const ORDER_STEP = 1 / 1024;

/** Placed after the other slides at this event, and before any question. */
export function createEmptySlide(lesson: readonly DraftSlide[], eventIndex: number): DraftSlide {
  const last = lesson.findLast((slide) => slide.eventIndex === eventIndex);
  return { eventIndex, order: (last?.order ?? -1) + ORDER_STEP, text: '' };
}

/**
 * Swaps the slide with its neighbour at the same event or, if there is none, moves it to the
 * adjacent event.
 * @returns the new draft and the moved slide; null at either end of the branch
 */
export function moveDraftSlide(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  slide: DraftSlide,
  direction: -1 | 1,
): { readonly draft: LessonDraft; readonly beat: DraftSlide } | null {
  const lesson = getDraftSlides(draft, branch);
  const neighbour = lesson[lesson.findIndex((one) => isSameSlidePosition(one, slide)) + direction];
  if (neighbour?.eventIndex === slide.eventIndex) {
    const moved = { ...slide, order: neighbour.order };
    const swapped = setDraftSlide(draft, branch, { ...neighbour, order: slide.order });
    return { draft: setDraftSlide(swapped, branch, moved), beat: moved };
  }
  const eventIndex = slide.eventIndex + direction;
  if (branch.idAt(eventIndex) === undefined) return null;
  const first = lesson.find((one) => one.eventIndex === eventIndex);
  const order =
    direction > 0 && first ? first.order - ORDER_STEP : createEmptySlide(lesson, eventIndex).order;
  const moved = { ...slide, eventIndex, order };
  return {
    draft: setDraftSlide(removeDraftSlide(draft, branch, slide), branch, moved),
    beat: moved,
  };
}
