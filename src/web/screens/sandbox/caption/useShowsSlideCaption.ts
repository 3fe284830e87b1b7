import { getSlides } from '#engine/history/slides';
import { useSession } from '../../../hooks/useSession.ts';

/**
 * Whether the sandbox is stepping through a lesson's slides, in which case the current slide's text
 * is the main caption.
 */
export function useShowsSlideCaption(): boolean {
  return useSession(
    ({ lesson, scenario }) =>
      lesson.stepping === 'beats' && lesson.leftAtEvent === null && getSlides(scenario).length > 0,
  );
}
