import { useStore } from 'zustand';
import { useSessionPart } from '../../page/hooks/useSession';
import { showsOnePicture } from '../../page/layout';

export function useShowsOnePicture(): boolean {
  return useStore(useSessionPart('layout'), showsOnePicture);
}
