import { useMediaQuery } from './useMediaQuery.ts';

/** The word with which a hint asks for a click on this device. */
export const useClickWord = (): 'Click' | 'Tap' =>
  useMediaQuery('(pointer: coarse)') ? 'Tap' : 'Click';
