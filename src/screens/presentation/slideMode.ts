import { createContext, useContext, useMemo, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { useEmbeddedIn } from '../../page/hooks/useEmbeddedIn';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { BREAKPOINTS } from '../../ui/breakpoints';
import { useMediaQuery } from '../../ui/useMediaQuery';

export interface SlideMode {
  readonly layout: 'reading' | 'lecture';
  /** Someone follows the course alone, and gets its notes and immediate verdicts in either layout. */
  readonly hasReader: boolean;
  /** Nothing else says that this is a lecture, so the user can. */
  readonly offersLargeSlides: boolean;
}

export const SlideModeContext = createContext<SlideMode>({
  layout: 'lecture',
  hasReader: false,
  offersLargeSlides: false,
});

export const useSlideMode = (): SlideMode => useContext(SlideModeContext);

/** Only the tour and the course's lessons are read. Everything else is laid out for a lecture. */
export function useChooseSlideMode(hasSpeaker: boolean): SlideMode {
  const isCourse = useStore(useSessionPart('order'), (deck) => deck?.lesson !== undefined);
  const hasLargeSlides = useStore(useSessionPart('layout'), (layout) => layout.hasLargeSlides);
  const isEmbedded = useEmbeddedIn() !== null;
  const isProjected = useSession(({ preferences }) => preferences.theme === 'projector');
  const isFullScreen = useIsFullScreen();
  const hasRoom = useMediaQuery(`screen and ${BREAKPOINTS.reading}`);

  const hasAudience = isFullScreen || isProjected || hasSpeaker;
  const offersLargeSlides = isCourse && !isEmbedded && !hasAudience;
  const hasReader = offersLargeSlides && !hasLargeSlides;
  const layout = hasReader && hasRoom ? 'reading' : 'lecture';
  return useMemo(
    () => ({ layout, hasReader, offersLargeSlides }),
    [layout, hasReader, offersLargeSlides],
  );
}

/** The browser's own full screen has no element, and shows only in the display mode. */
function useIsFullScreen(): boolean {
  const hasElement = useSyncExternalStore(subscribeToFullScreen, () =>
    Boolean(document.fullscreenElement),
  );
  return useMediaQuery('(display-mode: fullscreen)') || hasElement;
}

function subscribeToFullScreen(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
}
