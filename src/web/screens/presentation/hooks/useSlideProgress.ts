import { useStore } from 'zustand';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/**
 * Returns the number of slides and the index of the current one. They refer to the playlist if one
 * is open, and otherwise to the lesson.
 */
export function useSlideProgress(): { readonly slides: number; readonly slide: number } {
  const playlist = useStore(useSessionPart('order'));
  const lesson = useSession((state) => state.lesson);
  return playlist ? { slides: playlist.slides.length, slide: playlist.at } : lesson;
}
