import { useMemo } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../hooks/useSession.ts';
import { encodePlaceLink, type PlaceLink } from '../../services/url/placeLink.ts';

/** Encodes a link to what is on the screen on mount, and again if the user chooses what it includes. */
export function useShareLink(maxLength?: number): PlaceLink {
  const page = usePageSession();
  const includesPrivateParts = useStore(page.sharing.includesPrivateParts);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the link is encoded with that choice
  return useMemo(() => encodePlaceLink(page, maxLength), [page, maxLength, includesPrivateParts]);
}
