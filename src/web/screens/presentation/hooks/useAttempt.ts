import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { useDeckSlide } from '../../../hooks/useDeckSlide.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/** The attempt at the current slide's exercise; null on any other slide. */
export function useAttempt(): Attempt | null {
  const { getAttempt } = useSessionPart('exercise');
  const { textSlide } = useDeckSlide();
  return useSession(() => (textSlide ? null : getAttempt()));
}
