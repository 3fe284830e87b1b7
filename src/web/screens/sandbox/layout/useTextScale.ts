import { useSession } from '../../../hooks/useSession.ts';

const PROJECTOR_TEXT_SCALE = 1.25;

/** How much larger than usual the theme's text is. */
export function useTextScale(): number {
  const isProjected = useSession(({ preferences }) => preferences.theme === 'projector');
  return isProjected ? PROJECTOR_TEXT_SCALE : 1;
}
