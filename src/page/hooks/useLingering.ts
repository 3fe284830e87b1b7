import { useEffect } from 'react';
import { useSessionPart } from './useSession';

/** In real time. */
const LINGER_MS = 1500;

/** For a view that shows the run's caption: autoplay leaves time to read each milestone. */
export function useLingering(isWanted: boolean): void {
  const { setLingering } = useSessionPart('playback');
  useEffect(() => {
    setLingering(isWanted ? LINGER_MS : 0);
    return () => setLingering(0);
  }, [setLingering, isWanted]);
}
