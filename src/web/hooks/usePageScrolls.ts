import { BREAKPOINTS } from '../design-system/breakpoints.ts';
import { useMediaQuery } from '../design-system/useMediaQuery.ts';
import { useEmbeddedIn } from './useEmbeddedIn.ts';

/**
 * Whether the window is so small that the whole page scrolls. This is never true for an embedded
 * app, which always fits its frame.
 */
export function usePageScrolls(): boolean {
  const isEmbedded = useEmbeddedIn() !== null;
  return useMediaQuery(BREAKPOINTS.tiny) && !isEmbedded;
}
