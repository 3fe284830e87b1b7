import type {
  CaptionedBranch,
  DraftPosition,
  DraftQuestion,
  DraftSlide,
} from '../../history/captionedBranch.ts';
import {
  comparePositions,
  getDraftQuestions,
  getDraftSlides,
  isSameSlidePosition,
  type LessonDraft,
} from '../../history/lessonDraft.ts';
import { setDraftQuestion, setDraftSlide } from './setDraftStop.ts';

export const removeDraftQuestion = (
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  question: DraftQuestion,
): LessonDraft => setDraftQuestion(draft, branch, { ...question, options: [] });

/** A question belongs to the slide before it. The first slide also gets those before it. */
export const findSlideOfQuestion = (
  slides: readonly DraftSlide[],
  question: DraftPosition,
): DraftSlide | undefined =>
  slides.findLast((one) => comparePositions(one, question) < 0) ?? slides[0];

export function getQuestionsOfSlide(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  slide: DraftPosition,
): readonly DraftQuestion[] {
  const slides = getDraftSlides(draft, branch);
  return getDraftQuestions(draft, branch).filter((question) => {
    const owner = findSlideOfQuestion(slides, question);
    return owner !== undefined && isSameSlidePosition(owner, slide);
  });
}

/** Removes a slide with its questions, which would otherwise pass to the slide before it. */
export const deleteDraftSlide = (
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  slide: DraftSlide,
): LessonDraft =>
  getQuestionsOfSlide(draft, branch, slide).reduce(
    (rest, question) => removeDraftQuestion(rest, branch, question),
    removeDraftSlide(draft, branch, slide),
  );

export const removeDraftSlide = (
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  { eventIndex, order }: DraftSlide,
): LessonDraft => setDraftSlide(draft, branch, { eventIndex, order, text: '' });

/** Leaves room for about a thousand slides between two script steps. */
const ORDER_STEP = 1 / 1024;

/** Leaves room for about thirty questions between two slides. */
const QUESTION_ORDER_STEP = ORDER_STEP / 32;

/** Placed directly after a slide or another question, and always asked. */
export const createEmptyQuestion = ({ eventIndex, order }: DraftPosition): DraftQuestion => ({
  eventIndex,
  order: order + QUESTION_ORDER_STEP,
  question: '',
  options: ['', ''],
  answer: 0,
  because: '',
  starred: true,
});

/** Placed after the other slides at this event, and before any question of the script. */
export function createEmptySlide(lesson: readonly DraftSlide[], eventIndex: number): DraftSlide {
  const last = lesson.findLast((slide) => slide.eventIndex === eventIndex);
  return { eventIndex, order: (last?.order ?? -1) + ORDER_STEP, text: '' };
}

/**
 * Swaps the slide with its neighbour at the same event or, if there is none, moves it to the
 * adjacent event. Questions move with their slide.
 * @returns the new draft and the moved slide; null at either end of the branch
 */
export function moveDraftSlide(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
  slide: DraftSlide,
  direction: -1 | 1,
): { readonly draft: LessonDraft; readonly slide: DraftSlide } | null {
  const lesson = getDraftSlides(draft, branch);
  const neighbour = lesson[lesson.findIndex((one) => isSameSlidePosition(one, slide)) + direction];
  if (neighbour?.eventIndex === slide.eventIndex) {
    const moved = { ...slide, order: neighbour.order };
    const swapped = setDraftSlide(draft, branch, { ...neighbour, order: slide.order });
    const moves = [
      { from: slide, to: moved },
      { from: neighbour, to: slide },
    ];
    return {
      draft: moveQuestions(draft, setDraftSlide(swapped, branch, moved), branch, moves),
      slide: moved,
    };
  }
  const eventIndex = slide.eventIndex + direction;
  if (branch.idAt(eventIndex) === undefined) return null;
  const first = lesson.find((one) => one.eventIndex === eventIndex);
  const order =
    direction > 0 && first ? first.order - ORDER_STEP : createEmptySlide(lesson, eventIndex).order;
  const moved = { ...slide, eventIndex, order };
  const changed = setDraftSlide(removeDraftSlide(draft, branch, slide), branch, moved);
  return {
    draft: moveQuestions(draft, changed, branch, [{ from: slide, to: moved }]),
    slide: moved,
  };
}

/** Puts the questions that each slide had in the draft `before` behind its new position. */
function moveQuestions(
  before: LessonDraft | null,
  after: LessonDraft,
  branch: CaptionedBranch,
  moves: readonly { readonly from: DraftPosition; readonly to: DraftPosition }[],
): LessonDraft {
  const questions = moves.flatMap(({ from, to }) =>
    getQuestionsOfSlide(before, branch, from).map((old, i) => ({
      old,
      moved: { ...old, eventIndex: to.eventIndex, order: to.order + (i + 1) * QUESTION_ORDER_STEP },
    })),
  );
  let draft = after;
  for (const { old } of questions) draft = removeDraftQuestion(draft, branch, old);
  for (const { moved } of questions) draft = setDraftQuestion(draft, branch, moved);
  return draft;
}
