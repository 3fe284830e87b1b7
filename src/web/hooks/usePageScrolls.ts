import { BREAKPOINTS } from '../design-system/breakpoints';
import { useMediaQuery } from '../design-system/useMediaQuery';
import { useEmbeddedIn } from './useEmbeddedIn';

/** Whether the window is so small that the page scrolls as a whole. An embed keeps to its frame. */
export function usePageScrolls(): boolean {
  const isEmbedded = useEmbeddedIn() !== null;
  return useMediaQuery(BREAKPOINTS.tiny) && !isEmbedded;
}
