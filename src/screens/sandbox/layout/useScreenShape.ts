import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useSession } from '../../../page/hooks/useSession';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import type { ScreenShape } from './arrangePanels';

const PROJECTOR_TEXT_SCALE = 1.25;

/** How much larger than usual the theme's text is. */
export function useTextScale(): number {
  const isProjected = useSession(({ preferences }) => preferences.theme === 'projector');
  return isProjected ? PROJECTOR_TEXT_SCALE : 1;
}

/** How much room the window has for panels. A theme with larger text needs more. */
export function useScreenShape(): ScreenShape {
  const scale = useTextScale();
  const lowHeight = useEmbeddedIn() === null ? 559 : 699;
  const isLow = useMediaQuery(`(min-width: 561px) and (max-height: ${lowHeight}px)`);
  const isMedium = useMediaQuery(`(min-width: ${1000 * scale}px)`);
  const isWide = useMediaQuery(`(min-width: ${1200 * scale}px)`);
  if (isLow) return 'low';
  return isWide ? 'wide' : isMedium ? 'medium' : 'narrow';
}
