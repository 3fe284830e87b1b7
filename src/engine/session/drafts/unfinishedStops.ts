/* A lesson's file cannot hold a slide without a caption or an unfinished question, so earlier releases stored them beside it. */

import type { CaptionedBranch } from '../../history/captionedBranch.ts';
import { type DraftStop, getDraftNarration, type LessonDraft } from '../../history/lessonDraft.ts';
import { setDraftStop } from './setDraftStop.ts';

/** Less than the distance between a slide and a question that is added to it. */
const ORDER_STEP = 2 ** -20;

/** Puts them back, as edits to the run of the file. Each `order` is the number of finished stops before it at its event. */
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
