import type { ReactNode } from 'react';
import { COURSE_LESSONS, findNextLesson, formatLessonTitle } from '#engine/scenario/course/course';
import { PUZZLES_TITLE } from '#engine/scenario/course/puzzles';
import { isTourScenario } from '#engine/scenario/course/tour';
import { LessonLink } from '../../../components/LessonLink.tsx';
import { PuzzleLink } from '../../../components/puzzles/PuzzleLink.tsx';
import { SHORT_PATH } from '../../../services/course/courseLength.ts';

/**
 * The links on a lesson's final recap slide. They lead to the next lesson and, if the course's
 * short path skips that lesson, to the next one on the short path. The tour's recap also links to
 * the puzzles.
 */
export function NextLessons({ deckId }: { readonly deckId: string }): ReactNode {
  const next = findNextLesson(deckId);
  if (!next) return null;
  const onShortPath = COURSE_LESSONS.find(
    ({ number }) => number >= next.number && SHORT_PATH.includes(number),
  );
  return (
    <div className="presentation-aside next-lessons">
      <LessonLink id={next.id}>
        <small>Up next</small> <b>{formatLessonTitle(next)}</b>
      </LessonLink>
      {onShortPath && onShortPath !== next && (
        <LessonLink id={onShortPath.id}>
          <small>Or, on the short path</small> <b>{formatLessonTitle(onShortPath)}</b>
        </LessonLink>
      )}
      {isTourScenario(deckId) && (
        <PuzzleLink>
          <small>Or solve some puzzles</small> <b>{PUZZLES_TITLE}</b>
        </PuzzleLink>
      )}
    </div>
  );
}
