import { useActions, useSession } from '../../page/hooks/useSession';
import type { Attempt } from '../../session/exercisePlayer';
import { useDeckSlide } from '../presentation/useDeckSlide';

/** The attempt at the current slide's exercise; null on any other slide. */
export function useAttempt(): Attempt | null {
  const { getAttempt } = useActions('exercise');
  const { textSlide } = useDeckSlide();
  return useSession(() => (textSlide ? null : getAttempt()));
}
