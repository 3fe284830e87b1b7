import { useStore } from 'zustand';
import { useSessionPart } from '../../hooks/useSession.ts';
import { showsOnePicture } from '../../services/layout.ts';

export function useShowsOnePicture(): boolean {
  return useStore(useSessionPart('layout'), showsOnePicture);
}
