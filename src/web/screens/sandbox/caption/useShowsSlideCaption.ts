import { getSlides } from '#engine/history/slides';
import { useSession } from '../../../hooks/useSession.ts';

/** Whether the sandbox steps through a lesson's slides. Their text is then the caption. */
export function useShowsSlideCaption(): boolean {
  return useSession(
    ({ lesson, scenario }) =>
      lesson.stepping === 'beats' && lesson.leftAtEvent === null && getSlides(scenario).length > 0,
  );
}
