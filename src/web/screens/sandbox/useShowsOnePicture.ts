import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession';
import { showsOnePicture } from '../../services/layout';

export function useShowsOnePicture(): boolean {
  return useStore(useSessionPart('layout'), showsOnePicture);
}
