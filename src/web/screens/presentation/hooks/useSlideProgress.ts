import { useStore } from 'zustand';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/** The slide count and current slide index of the playlist or, without one, of the lesson. */
export function useSlideProgress(): { readonly slides: number; readonly slide: number } {
  const playlist = useStore(useSessionPart('order'));
  const lesson = useSession((state) => state.lesson);
  return playlist ? { slides: playlist.slides.length, slide: playlist.at } : lesson;
}
