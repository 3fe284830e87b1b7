import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { useDeckSlide } from '../../../hooks/useDeckSlide.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';

/**
 * Returns the student's attempt at the current slide's exercise, or null if the slide has no
 * exercise.
 */
export function useAttempt(): Attempt | null {
  const { getAttempt } = useSessionPart('exercise');
  const { textSlide } = useDeckSlide();
  return useSession(() => (textSlide ? null : getAttempt()));
}
