import { useCallback } from 'react';
import { useActions } from './useSession';

const FLASH_MS = 200;

/**
 * Returns a function that flashes an element once. It does nothing under reduced motion or during
 * fast playback.
 */
export function useFlashAnimation(): (element: Element | null, keyframes: Keyframe[]) => void {
  const { isBlurred } = useActions('renderScheduler');
  return useCallback(
    (element, keyframes) => {
      if (isBlurred() || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
      element?.animate(keyframes, FLASH_MS);
    },
    [isBlurred],
  );
}
