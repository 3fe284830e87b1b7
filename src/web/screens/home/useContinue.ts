import { useSyncExternalStore } from 'react';
import { useStore } from 'zustand';
import { TOUR_TITLE } from '#engine/scenario/course/tour';
import { useCourseProgress } from '../../hooks/useCourseProgress.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import { findPlaceToContinue } from '../../services/course/coursePlace.ts';
import {
  findPlaylistToContinue,
  storedPlaylistToContinue as stored,
} from '../../services/course/playlistProgress.ts';
import { createPlace } from '../../services/url/place.ts';

/**
 * Returns the description and click handler of the *Continue* button, which reopens the lesson or
 * playlist that was presented last. Returns null if there is none.
 */
export function useContinue(): { readonly description: string; go(): void } | null {
  const { openLesson } = useSessionPart('scenarios');
  const { goTo } = useSessionPart('screens');
  const text = useSyncExternalStore(stored.subscribe, stored.read, () => '');
  const deck = findPlaylistToContinue(useStore(useSessionPart('drafts').store).all, text);
  const place = findPlaceToContinue(useCourseProgress());
  if (deck)
    return {
      description: `Playlist, slide ${deck.at + 1}: ${deck.title}`,
      go: () => void goTo(createPlace({ view: 'stage', deck, draft: deck.draftId ?? null })),
    };
  if (!place) return null;
  const { lesson, slide } = place;
  const deckName = lesson ? `Lesson ${lesson.number}` : 'Tour';
  const position = slide > 0 ? `, slide ${slide + 1}` : '';
  return {
    description: `${deckName}${position}: ${lesson?.title ?? TOUR_TITLE}`,
    go: () => void openLesson(place),
  };
}
