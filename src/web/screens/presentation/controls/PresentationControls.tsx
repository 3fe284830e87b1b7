import { ArrowLeft, Pause, Play, Undo2 } from 'lucide-react';
import { useStore } from 'zustand';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { useDeckSlide } from '../../../hooks/useDeckSlide.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import {
  formatPresentationTooltip,
  type PresentationContext,
} from '../../../services/commands/presentationCommands.ts';
import { useSlideMode } from '../hooks/slideMode.ts';
import { useAttempt } from '../hooks/useAttempt.ts';
import { usePointerIdle } from '../hooks/usePointerIdle.ts';
import { useSlideProgress } from '../hooks/useSlideProgress.ts';
import { GoToSlideForm } from './GoToSlideForm.tsx';
import { isTourDeck } from './isTourDeck.ts';
import { PresentationNext } from './PresentationNext.tsx';
import { PresentationNote } from './PresentationNote.tsx';
import { PresentationTitle } from './PresentationTitle.tsx';
import { PresentationTools } from './PresentationTools.tsx';

interface PresentationControlsProps {
  readonly presentation: PresentationContext;
  readonly options: SlideOptions;
}

/**
 * The bar below a lesson's slide, with *Back*, *Next*, the title and progress, the presenter's
 * tools and *Play*.
 */
export function PresentationControls({ presentation, options }: PresentationControlsProps) {
  const { ui } = presentation;
  const { back, returnToLesson, toggleSlideshow } = useSessionPart('lessonPlayer');
  const isPlaying = useSession(({ player }) => player === 'slideshow');
  const typedSlide = useStore(ui, (state) => state.typedSlide);
  const { leftAtSlide } = useSession((state) => state.lesson);
  const isTour = useStore(useSessionPart('order'), isTourDeck);
  const hasAttempt = useAttempt() !== null;
  const { slide, slides } = useSlideProgress();
  const { layout } = useSlideMode();
  const isReading = layout === 'reading';
  const playLabel = isPlaying ? 'Pause' : 'Play';
  const hasPlaylist = useStore(useSessionPart('order')) !== null;
  const { textSlide } = useDeckSlide();
  const isIdle = usePointerIdle();
  const isFirst = useSession(({ eventIndex, lesson }) =>
    hasPlaylist ? lesson.isAtSlideStart && lesson.leftAtSlide === null : eventIndex === 0,
  );
  const atStart = useSession(
    ({ lesson }) => slide <= 0 && (textSlide !== null || (isFirst && !lesson.question)),
  );
  return (
    <footer className="presentation-controls" data-idle={isIdle} data-tour={isTour}>
      <button
        type="button"
        className="presentation-button"
        aria-label="Back"
        title={formatPresentationTooltip('back')}
        aria-disabled={atStart}
        onClick={() => atStart || back()}
      >
        <ArrowLeft aria-hidden="true" />
        {isReading && 'Back'}
      </button>
      <PresentationNext />
      <div className="presentation-progress">
        {!isReading && <PresentationTitle />}
        {typedSlide !== null ? (
          <GoToSlideForm typed={typedSlide} onClose={() => ui.setState({ typedSlide: null })} />
        ) : leftAtSlide === null || hasAttempt || textSlide ? (
          <SlideDots />
        ) : (
          <div className="presentation-return">
            <button type="button" className="presentation-button" onClick={returnToLesson}>
              <Undo2 aria-hidden="true" /> {isTour ? 'Back to the tour' : 'Back to the lesson'}
            </button>
          </div>
        )}
      </div>
      {/* The tour's captions announce its runs and its click, and its chapter's name needs the room. */}
      {!isTour && !isReading && <PresentationNote options={options} />}
      {isReading ? (
        <span className="slide-count">{`${slide + 1} of ${slides}`}</span>
      ) : (
        <PresentationTools presentation={presentation} />
      )}
      <button
        type="button"
        className="presentation-button presentation-play"
        aria-label={playLabel}
        onClick={() => toggleSlideshow()}
      >
        {isPlaying ? <Pause aria-hidden="true" /> : <Play aria-hidden="true" />}
        {isReading && playLabel}
      </button>
    </footer>
  );
}

function SlideDots() {
  const { goToSlide } = useSessionPart('lessonPlayer');
  const { slides, slide } = useSlideProgress();
  return (
    <ol className="slide-dots" aria-label={`Slide ${slide + 1} of ${slides}`}>
      {[...Array(slides).keys()].map((i) => (
        <li key={i}>
          <button
            type="button"
            aria-label={`Slide ${i + 1}`}
            aria-current={i === slide ? 'step' : undefined}
            data-seen={i <= slide}
            onClick={() => goToSlide(i)}
          />
        </li>
      ))}
    </ol>
  );
}
