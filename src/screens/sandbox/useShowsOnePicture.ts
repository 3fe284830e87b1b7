import { useStore } from 'zustand';
import { useSessionPart } from '../../page/hooks/useSession';
import { showsOnePicture } from '../../page/layout';
import { BREAKPOINTS } from '../../ui/breakpoints';
import { useMediaQuery } from '../../ui/useMediaQuery';

export function useShowsOnePicture(): boolean {
  return useStore(useSessionPart('layout'), showsOnePicture);
}

/** A phone's playback bar has no line for the hint and Branches, so they stay with the picture. */
export function useShowsPhonePicture(): boolean {
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  return useShowsOnePicture() && isPhone;
}
