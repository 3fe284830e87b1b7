import type { ReactNode } from 'react';
import { getQuestionsToAsk } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import { BREAKPOINTS } from '../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../design-system/useMediaQuery.ts';
import { useSession } from '../../hooks/useSession.ts';
import { FittedHeading } from '../../slides/FittedHeading.tsx';
import { getHeadingHeight } from './headingHeight.ts';
import { useSlideMode } from './hooks/slideMode.ts';
import { PresentationQuestion } from './PresentationQuestion.tsx';
import { NoteIfRoom } from './reading/NoteIfRoom.tsx';

interface SlideHeadingProps {
  readonly isTall: boolean;
  /**
   * Whether the slide is an exercise. An exercise has no quiz questions, and uses their space for
   * its controls.
   */
  readonly isExercise: boolean;
  /** The slide's caption. */
  readonly children: ReactNode;
}

/**
 * The area above a slide's diagrams, which shows the caption, a question with its options, or the
 * caption with an answer. Its height is the same for the whole run, so that the diagrams never
 * move. A small phone lacks the space for that, so there it grows only while it shows a question or
 * an answer.
 */
export function SlideHeading({ isTall, isExercise, children }: SlideHeadingProps): ReactNode {
  const scenario = useSession((state) => state.scenario);
  const quizMe = useSession((state) => state.preferences.quizMe);
  const hasStrip = useSlideMode().layout === 'reading';
  const isSmallPhone =
    useMediaQuery(`${BREAKPOINTS.phone} and (not ${BREAKPOINTS.tall})`) && isTall;
  const questions = isExercise || isSmallPhone ? [] : getQuestionsToAsk(scenario, quizMe);
  const height = getHeadingHeight(getSlides(scenario), questions, isTall, !isExercise);
  return (
    <FittedHeading height={height}>
      {children}
      {!isExercise && !hasStrip && (
        <div className="presentation-questions">
          <PresentationQuestion />
        </div>
      )}
      <NoteIfRoom />
    </FittedHeading>
  );
}
