import { useEffect, useRef } from 'react';
import { POINTING_DELAY_MS } from '../../design-system/reasonSubjects.ts';
import { usePageSession } from '../../hooks/useSession.ts';

/**
 * Returns a function that tells the other panels which message the user is hovering over.
 * @param waits whether to report the hover only after a short delay. Use it for a view whose
 *   markers are so close together that the log would flicker as the pointer crosses them.
 */
export function useMessageHover(waits: boolean): (id: number | null) => void {
  const session = usePageSession();
  const pointed = useRef<number | null>(null);
  const timer = useRef<number>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  return (id) => {
    if (waits && id === pointed.current) return;
    pointed.current = id;
    clearTimeout(timer.current);
    const target = id === null ? null : ({ kind: 'message', id } as const);
    session.hover(waits ? null : target);
    if (waits && target)
      timer.current = window.setTimeout(() => session.hover(target), POINTING_DELAY_MS);
  };
}
