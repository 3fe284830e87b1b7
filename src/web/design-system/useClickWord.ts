import { useMediaQuery } from './useMediaQuery.ts';

/** Returns "Tap" on a touch device and "Click" otherwise, for use in hints. */
export const useClickWord = (): 'Click' | 'Tap' =>
  useMediaQuery('(pointer: coarse)') ? 'Tap' : 'Click';
