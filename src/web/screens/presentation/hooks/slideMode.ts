import { createContext, useContext, useEffect, useMemo, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { BREAKPOINTS } from '../../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../../design-system/useMediaQuery.ts';
import { useEmbeddedIn } from '../../../hooks/useEmbeddedIn.ts';
import { useIsLinkedLesson } from '../../../hooks/useIsLinkedLesson.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

export interface SlideMode {
  readonly layout: 'reading' | 'lecture';
  /** Someone follows the course alone, and gets its notes in either layout. */
  readonly hasReader: boolean;
  /** A choice gets its verdict at once: for such a reader, and for one who opened a user's lesson by its link. */
  readonly judgesChoices: boolean;
  /** Null where slides are always large: in embeds, and outside the tour and the lessons. */
  readonly toggleLargeSlides: (() => void) | null;
}

/** A large slide in front of a class. */
export const LECTURE_MODE: SlideMode = {
  layout: 'lecture',
  hasReader: false,
  judgesChoices: false,
  toggleLargeSlides: null,
};

export const SlideModeContext = createContext(LECTURE_MODE);

export const useSlideMode = (): SlideMode => useContext(SlideModeContext);

/**
 * Only the tour and the course's lessons are read. Signs of a lecture switch on Large slides, but
 * they are only a guess, so the user can switch it off for as long as they last.
 */
export function useChooseSlideMode(hasSpeaker: boolean): SlideMode {
  const page = useSessionPart('layout');
  const isCourse = useStore(useSessionPart('order'), (deck) => deck?.lesson !== undefined);
  const hasPlaylist = useStore(useSessionPart('order')) !== null;
  const isLinked = useIsLinkedLesson(useSession((state) => state.scenario));
  const isBundled = useSession(({ scenarioId }) => scenarioId !== null);
  const hasLargeSlides = useStore(page, (state) => state.hasLargeSlides);
  const readsWhileLecturing = useStore(page, (state) => state.readsWhileLecturing);
  const isEmbedded = useEmbeddedIn() !== null;
  const isProjected = useSession(({ preferences }) => preferences.theme === 'projector');
  const isFullScreen = useSyncExternalStore(subscribeToFullScreen, isPageFullScreen);
  const hasRoom = useMediaQuery(`screen and ${BREAKPOINTS.reading}`);

  const isLecturing = isFullScreen || isProjected || hasSpeaker;
  const hasLectureEnded = readsWhileLecturing && !isLecturing;
  useEffect(() => {
    if (hasLectureEnded) page.setState({ readsWhileLecturing: false });
  }, [page, hasLectureEnded]);

  const canBeRead = isCourse && !isEmbedded;
  const isLarge = isLecturing ? !readsWhileLecturing : hasLargeSlides;
  const hasReader = canBeRead && !isLarge;
  const isLinkedOnItsOwn = isLinked && !isBundled && !hasPlaylist && !isEmbedded;
  const judgesChoices = hasReader || (isLinkedOnItsOwn && !isLecturing);
  const layout = hasReader && hasRoom ? 'reading' : 'lecture';
  return useMemo(() => {
    const toggled = isLecturing ? { readsWhileLecturing: isLarge } : { hasLargeSlides: !isLarge };
    const toggleLargeSlides = canBeRead ? () => page.setState(toggled) : null;
    return { layout, hasReader, judgesChoices, toggleLargeSlides };
  }, [page, layout, hasReader, judgesChoices, canBeRead, isLecturing, isLarge]);
}

/** A browser window that fills the screen does not count, since many people use a laptop that way. */
const isPageFullScreen = (): boolean => Boolean(document.fullscreenElement);

function subscribeToFullScreen(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
}
