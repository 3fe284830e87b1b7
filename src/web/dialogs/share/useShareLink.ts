import { useMemo } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../hooks/useSession.ts';
import { encodePlaceLink, type PlaceLink } from '../../services/url/placeLink.ts';

/**
 * Returns an encoded link to what is on screen. It is computed on mount, and again when the user
 * chooses whether to include speaker notes and solutions.
 */
export function useShareLink(maxLength?: number): PlaceLink {
  const page = usePageSession();
  const includesPrivateParts = useStore(page.sharing.includesPrivateParts);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the link is encoded with that choice
  return useMemo(() => encodePlaceLink(page, maxLength), [page, maxLength, includesPrivateParts]);
}
