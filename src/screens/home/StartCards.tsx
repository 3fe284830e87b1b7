import type { ReactElement } from 'react';
import { findPlaceInTour } from '../../page/course/coursePlace';
import { getLessonProgress } from '../../page/course/courseProgress';
import { LessonLink } from '../../page/course/LessonLink';
import { useContinue } from '../../page/course/useContinue';
import { useCourseProgress } from '../../page/course/useCourseProgress';
import { useSessionPart } from '../../page/hooks/useSession';
import { PuzzleLink } from '../../page/puzzles/PuzzleLink';
import { useSolvedPuzzles } from '../../page/puzzles/solvedPuzzles';
import { FIRST_LESSON_ID } from '../../page/url/initialView';
import { COURSE_LESSONS } from '../../scenario/course/course';
import { PUZZLES } from '../../scenario/course/puzzles';
import { TOUR, TOUR_ID, TOUR_VERSIONS } from '../../scenario/course/tour';
import { LessonPicture, PuzzlePicture } from '../../ui/LessonPicture';

/** Leads to where the reader stopped or, without progress, to the first lesson. */
export function ContinueCard(): ReactElement {
  const { openInView } = useSessionPart('scenarios');
  const place = useContinue();
  return (
    <div className="continue-card">
      <button
        type="button"
        className="button button-primary button-large"
        // Home has another Continue at its top.
        aria-label={place ? `Continue: ${place.description}` : undefined}
        onClick={place?.go ?? (() => void openInView(FIRST_LESSON_ID, 'stage'))}
      >
        {place ? 'Continue' : 'Start the course'}
      </button>
      <span>{place?.description ?? `Lesson 1: ${COURSE_LESSONS[0]?.title}`}</span>
    </div>
  );
}

export function TourCard(): ReactElement {
  const saved = useCourseProgress();
  const { finished } = getLessonProgress({ versions: TOUR_VERSIONS }, saved);
  const place = finished ? null : findPlaceInTour(saved);
  const progress = finished ? '✓ Finished' : place && `At slide ${place.slide + 1}`;
  return (
    <LessonLink id={TOUR_ID} place={place} className="lesson-card">
      <LessonPicture />
      <span>
        <b>The tour: the main ideas at a glance</b>{' '}
        <small>
          10 min · {progress ? <em>{progress}</em> : `${TOUR.chapters.length} chapters`}
        </small>
      </span>
    </LessonLink>
  );
}

export function PuzzlesCard(): ReactElement {
  const solved = useSolvedPuzzles();
  const solvedCount = PUZZLES.filter(({ id }) => solved.includes(id)).length;
  return (
    <PuzzleLink className="lesson-card">
      <PuzzlePicture />
      <span>
        <b>Puzzles: get Paxos into trouble</b>{' '}
        <small>
          {solvedCount > 0 ? (
            <em>{`${solvedCount} of ${PUZZLES.length} done`}</em>
          ) : (
            `${PUZZLES.length} puzzles`
          )}
        </small>
      </span>
    </PuzzleLink>
  );
}
