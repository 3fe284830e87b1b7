import { useSession } from '../../../hooks/useSession.ts';

const PROJECTOR_TEXT_SCALE = 1.25;

/** Returns the factor by which the current theme enlarges text. Only the projector theme does. */
export function useTextScale(): number {
  const isProjected = useSession(({ preferences }) => preferences.theme === 'projector');
  return isProjected ? PROJECTOR_TEXT_SCALE : 1;
}
