import { Captions, ChevronLeft, ChevronRight } from 'lucide-react';
import { useStore } from 'zustand';
import { getRunSlideAt } from '#engine/session/lesson/playlistSlides';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { PlaybackButton } from './PlaybackButton.tsx';

/**
 * A space that is as wide as a digit. It pads the slide number, so that the layout does not shift.
 */
const FIGURE_SPACE = '\u2007';

/**
 * The buttons that step through a lesson's slides in the sandbox. Nothing is rendered if the
 * scenario has no slides, or if its slides are only the captions of an experiment.
 */
export function SlideControls() {
  const runSlides = useSession((state) => state.lesson.slides);
  const runSlide = useSession((state) => state.lesson.slide);
  const deck = useStore(useSessionPart('order'));
  const stepsBySlide = useSession((state) => state.lesson.stepping === 'beats');
  if (!useHasSlideControls()) return null;
  // A slide has the same number as in the presentation, unless the playlist leaves it out.
  const shown = deck && getRunSlideAt(deck.slides, deck.at);
  const [slide, slides] =
    deck && shown?.index === runSlide
      ? [deck.slides.indexOf(shown), deck.slides.length]
      : [runSlide, runSlides];
  const number = slide < 0 ? '–' : String(slide + 1);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a group of buttons, not a form fieldset
    <div className="slide-controls" role="group" aria-label="Slides">
      <PlaybackButton command="previous-beat">
        <ChevronLeft />
      </PlaybackButton>
      <span className="slide-controls-position">
        Slide {number.padStart(String(slides).length, FIGURE_SPACE)} of {slides}
      </span>
      <PlaybackButton command="next-beat">
        <ChevronRight />
      </PlaybackButton>
      <PlaybackButton command="step-by-beats" isPressed={stepsBySlide}>
        <Captions />
      </PlaybackButton>
    </div>
  );
}

export function useHasSlideControls(): boolean {
  // The editor has its own slide list.
  const isEditing = useStore(useSessionPart('layout'), ({ view }) => view === 'write');
  return (
    useSession(({ scenario, lesson }) => {
      const isOffered = (scenario.playback?.slideButtons ?? true) || lesson.stepping === 'beats';
      return lesson.slides > 0 && isOffered;
    }) && !isEditing
  );
}
