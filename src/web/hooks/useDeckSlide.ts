import { useStore } from 'zustand';
import { isSlidePending } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, startsNewRun, type TextSlide } from '#engine/session/lesson/playlistSlides';
import { useSession, useSessionPart } from './useSession.ts';

interface DeckSlide {
  /** The current slide if it has only text, or null if it has diagrams. */
  readonly textSlide: TextSlide | null;
  readonly isNewRun: boolean;
  /**
   * Whether the run has yet to reach the current slide. Its diagrams must not be shown until then.
   */
  readonly isPending: boolean;
}

/**
 * Returns what the playlist (a sequence of scenarios presented as one deck) says about the current
 * slide: whether it is a text slide, starts a new run, or is still loading. Without a playlist,
 * none of these applies.
 */
export function useDeckSlide(): DeckSlide {
  const playlist = useStore(useSessionPart('order'));
  const slide = playlist?.slides[playlist.at];
  return {
    textSlide: slide && !isRunSlide(slide) ? slide : null,
    isNewRun: playlist !== null && startsNewRun(playlist.slides, playlist.at),
    isPending: useSession((state) => playlist !== null && isSlidePending(playlist, state)),
  };
}
