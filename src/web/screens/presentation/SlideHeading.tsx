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
  /** An exercise has no questions, and needs their room for its controls. */
  readonly isExercise: boolean;
  /** The caption. */
  readonly children: ReactNode;
}

/**
 * The caption, or a question with its options, or the caption with an answer. It has one height
 * for the whole run, so that the diagrams below never move. A small phone cannot spare that, so
 * there it grows for as long as it holds a question or an answer.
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
