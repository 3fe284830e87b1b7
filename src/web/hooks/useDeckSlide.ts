import { useStore } from 'zustand';
import { isSlidePending } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, startsNewRun, type TextSlide } from '#engine/session/lesson/playlistSlides';
import { useSession, useSessionPart } from './useSession.ts';

interface DeckSlide {
  /** Null on a slide with diagrams. */
  readonly textSlide: TextSlide | null;
  readonly isNewRun: boolean;
  /** The run has not reached the slide yet, and must not be shown. */
  readonly isPending: boolean;
}

/** What the playlist, if there is one, adds to the current slide. */
export function useDeckSlide(): DeckSlide {
  const playlist = useStore(useSessionPart('order'));
  const slide = playlist?.slides[playlist.at];
  return {
    textSlide: slide && !isRunSlide(slide) ? slide : null,
    isNewRun: playlist !== null && startsNewRun(playlist.slides, playlist.at),
    isPending: useSession((state) => playlist !== null && isSlidePending(playlist, state)),
  };
}
