import { useEffect, useState } from 'react';
import { usePageSession } from '../../hooks/useSession';
import { encodePlaceLink, type PlaceLink } from '../../services/url/placeLink';

/** Encodes a link to what is on the screen once, on mount. Null until it is ready. */
export function useShareLink(maxLength?: number): PlaceLink | null {
  const page = usePageSession();
  const [link, setLink] = useState<PlaceLink | null>(null);
  useEffect(() => {
    let isMounted = true;
    void encodePlaceLink(page, maxLength).then((encoded) => isMounted && setLink(encoded));
    return () => {
      isMounted = false;
    };
  }, [page, maxLength]);
  return link;
}
