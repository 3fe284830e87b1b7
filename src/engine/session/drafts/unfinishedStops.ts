/*
 * Restores the unfinished slides and questions of a lesson that an earlier release saved. A lesson
 * file cannot hold a slide without a caption or an unfinished question, so those releases stored
 * them separately from the file.
 */

import type { CaptionedBranch } from '../../history/captionedBranch.ts';
import { type DraftStop, getDraftNarration, type LessonDraft } from '../../history/lessonDraft.ts';
import { setDraftStop } from './setDraftStop.ts';

/**
 * The gap between the `order` values of restored slides and questions. It is smaller than the gap
 * between a slide and a question that is added to it.
 */
const ORDER_STEP = 2 ** -20;

/**
 * Returns a lesson draft that restores unfinished slides and questions, which earlier releases
 * stored separately from the lesson's file.
 * @param stops the unfinished slides and questions. Each one's `order` says how many finished ones
 *   precede it at the same event.
 */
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
