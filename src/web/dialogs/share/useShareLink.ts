import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { usePageSession } from '../../hooks/useSession';
import { encodePlaceLink, type PlaceLink } from '../../services/url/placeLink';

/** Encodes a link to what is on the screen on mount, and again if the user chooses what it includes. Null until it is ready. */
export function useShareLink(maxLength?: number): PlaceLink | null {
  const page = usePageSession();
  const [link, setLink] = useState<PlaceLink | null>(null);
  const includesPrivateParts = useStore(page.sharing.includesPrivateParts);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the link is encoded with that choice
  useEffect(() => {
    let isMounted = true;
    void encodePlaceLink(page, maxLength).then((encoded) => isMounted && setLink(encoded));
    return () => {
      isMounted = false;
    };
  }, [page, maxLength, includesPrivateParts]);
  return link;
}
