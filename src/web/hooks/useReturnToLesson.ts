import { useStore } from 'zustand';
import { findWayToLink, findWayToSlide } from '../services/course/wayBack.ts';
import { useSession, useSessionPart } from './useSession.ts';

/** The button that returns to the last slide, or to the slide that links to the open scenario. */
export function useReturnToLesson(
  to: 'slide' | 'link',
): { readonly label: string; go(): void } | null {
  const { wayBack, goTo } = useSessionPart('screens');
  const way = useStore(wayBack);
  const id = useSession((state) => state.scenarioId);
  const offer = to === 'slide' ? findWayToSlide(way, id) : findWayToLink(way.deck, id);
  return offer && { label: offer.label, go: () => void goTo(offer.place) };
}
