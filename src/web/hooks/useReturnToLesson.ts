import { useStore } from 'zustand';
import { findWayToLink, findWayToSlide } from '../services/course/wayBack.ts';
import { useSession, useSessionPart } from './useSession.ts';

/**
 * Returns the label and click handler of a button that goes back to a lesson, or null if there is
 * no lesson to go back to.
 * @param to `slide` for the slide that was presented last, or `link` for the slide that links to
 *   the open scenario
 */
export function useReturnToLesson(
  to: 'slide' | 'link',
): { readonly label: string; go(): void } | null {
  const { wayBack, goTo } = useSessionPart('screens');
  const way = useStore(wayBack);
  const id = useSession((state) => state.scenarioId);
  const offer = to === 'slide' ? findWayToSlide(way, id) : findWayToLink(way.deck, id);
  return offer && { label: offer.label, go: () => void goTo(offer.place) };
}
