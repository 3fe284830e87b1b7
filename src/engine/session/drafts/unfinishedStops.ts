/* A lesson's file cannot hold a slide without a caption or an unfinished question, so a draft stores them beside it. */

import type { CaptionedBranch } from '../../history/captionedBranch';
import { setDraftStop } from './editDraft';
import {
  canBeAsked,
  comparePositions,
  type DraftStop,
  getDraftNarration,
  getDraftQuestions,
  getDraftSlides,
  type LessonDraft,
} from './lessonDraft';

/** Less than the distance between a slide and a question that is added to it. */
const ORDER_STEP = 2 ** -20;

/** The file numbers its steps anew, so each `order` here is the number of finished stops before it at its event. */
export function listUnfinishedStops(
  draft: LessonDraft | null,
  branch: CaptionedBranch,
): readonly DraftStop[] {
  const finished = getDraftNarration(draft, branch);
  const countBefore = (stop: DraftStop): number =>
    finished.filter((one) => one.eventIndex === stop.eventIndex && one.order < stop.order).length;
  return [
    ...getDraftSlides(draft, branch).filter(({ text }) => text === ''),
    ...getDraftQuestions(draft, branch).filter((question) => !canBeAsked(question)),
  ]
    .sort(comparePositions)
    .map((stop) => ({ ...stop, order: countBefore(stop) }));
}

/** Puts them back, as edits to the run of the file. */
export function restoreUnfinishedStops(
  stops: readonly DraftStop[],
  branch: CaptionedBranch,
): LessonDraft | null {
  const finished = getDraftNarration(null, branch);
  let draft: LessonDraft | null = null;
  for (const [i, stop] of stops.entries()) {
    const previous = finished.filter(({ eventIndex }) => eventIndex === stop.eventIndex)[
      stop.order - 1
    ];
    const placed = { ...stop, order: (previous?.order ?? -1) + (i + 1) * ORDER_STEP };
    draft = setDraftStop(draft, branch, placed);
  }
  return draft;
}
