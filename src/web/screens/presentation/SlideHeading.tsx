import { type CSSProperties, type ReactNode, useLayoutEffect, useRef } from 'react';
import { getQuestionsToAsk } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import { BREAKPOINTS } from '../../design-system/breakpoints';
import { useMediaQuery } from '../../design-system/useMediaQuery';
import { useSession } from '../../hooks/useSession';
import { getHeadingHeight } from './headingHeight';
import { useSlideMode } from './hooks/slideMode';
import { PresentationQuestion } from './PresentationQuestion';
import { NoteIfRoom } from './reading/NoteIfRoom';
import './slideHeading.css';

const MIN_SCALE = 0.6;
const SCALE_STEP = 0.05;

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
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => (ref.current ? keepFitted(ref.current) : undefined), []);
  const isSmallPhone =
    useMediaQuery(`${BREAKPOINTS.phone} and (not ${BREAKPOINTS.tall})`) && isTall;
  const questions = isExercise || isSmallPhone ? [] : getQuestionsToAsk(scenario, quizMe);
  const height = getHeadingHeight(getSlides(scenario), questions, isTall, !isExercise);
  return (
    <div
      ref={ref}
      className="slide-heading"
      style={{ '--heading-height': height } as CSSProperties}
    >
      {children}
      {!isExercise && !hasStrip && (
        <div className="presentation-questions">
          <PresentationQuestion />
        </div>
      )}
      <NoteIfRoom />
    </div>
  );
}

/** Shrinks the text until it fits, whenever it or its box changes. Returns a function to stop. */
function keepFitted(heading: HTMLElement): () => void {
  const overflows = ({ scrollHeight, clientHeight }: Element) => scrollHeight > clientHeight + 4;
  function shrink(): void {
    for (let scale = 1; scale >= MIN_SCALE; scale -= SCALE_STEP) {
      heading.style.setProperty('--fit', scale.toFixed(2));
      // A note that does not fit is left out instead.
      const texts = heading.querySelectorAll(':scope > :not(.spare-room)');
      if (![heading, ...texts].some(overflows)) return;
    }
  }
  const [resizes, mutations] = [new ResizeObserver(shrink), new MutationObserver(shrink)];
  shrink();
  resizes.observe(heading);
  mutations.observe(heading, { childList: true, characterData: true, subtree: true });
  document.fonts?.addEventListener('loadingdone', shrink);
  return () => {
    resizes.disconnect();
    mutations.disconnect();
    document.fonts?.removeEventListener('loadingdone', shrink);
  };
}
