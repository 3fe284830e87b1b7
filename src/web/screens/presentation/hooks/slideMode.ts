import { createContext, useContext, useEffect, useMemo, useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { BREAKPOINTS } from '../../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../../design-system/useMediaQuery.ts';
import { useEmbeddedIn } from '../../../hooks/useEmbeddedIn.ts';
import { useIsLinkedLesson } from '../../../hooks/useIsLinkedLesson.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

export interface SlideMode {
  readonly layout: 'reading' | 'lecture';
  /**
   * Whether the user is studying the course alone rather than giving a lecture. Such a reader sees
   * each slide's notes in either layout.
   */
  readonly hasReader: boolean;
  /**
   * Whether a quiz answer is marked right or wrong as soon as it is chosen. This is so for someone
   * who studies the course alone, or who opened a user-written lesson from its link.
   */
  readonly judgesChoices: boolean;
  /**
   * Toggles the *Large slides* setting. It is null where slides are always large: in embeds, and in
   * anything other than the tour or a course lesson.
   */
  readonly toggleLargeSlides: (() => void) | null;
}

/** The mode for showing large slides to a class, without notes or immediate feedback on answers. */
export const LECTURE_MODE: SlideMode = {
  layout: 'lecture',
  hasReader: false,
  judgesChoices: false,
  toggleLargeSlides: null,
};

export const SlideModeContext = createContext(LECTURE_MODE);

export const useSlideMode = (): SlideMode => useContext(SlideModeContext);

/**
 * Chooses between the self-study layout and the lecture layout. Only the tour and the course's
 * lessons have a self-study layout. Full screen, the projector theme or a speaker window suggests a
 * lecture, and turns on *Large slides*. That is only a guess, so the user can override it until the
 * lecture ends.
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

/**
 * Whether the page is in full screen through the Fullscreen API. A browser window that fills the
 * screen does not count, because many people use a laptop that way.
 */
const isPageFullScreen = (): boolean => Boolean(document.fullscreenElement);

function subscribeToFullScreen(onChange: () => void): () => void {
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
}
