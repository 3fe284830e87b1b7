import { type RefObject, useEffect, useRef } from 'react';
import { POPUP } from '../../../design-system/popups.ts';
import { useSession } from '../../../hooks/useSession.ts';

/**
 * Scrolls the picture back to its diagrams when the keyboard leaves it, and when a new run opens. In
 * a low window, Tab scrolls to the state machines on its way, and the run would then play out of sight.
 * @param holdsDetails Details scrolls with the picture, and has to stay where the user has put it
 * @returns the ref for the element that scrolls
 */
export function useDiagramsInView(holdsDetails: boolean): RefObject<HTMLDivElement | null> {
  const scroller = useRef<HTMLDivElement>(null);
  const scenario = useSession((state) => state.scenario);
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs again for each new run
  useEffect(() => {
    const element = scroller.current;
    if (!element || holdsDetails) return;
    element.scrollTop = 0;
    const onFocusIn = ({ target, relatedTarget }: FocusEvent): void => {
      const next = target as Element;
      const hasLeft = element.contains(relatedTarget as Node | null) && !element.contains(next);
      if (hasLeft && next.matches(':focus-visible') && !next.closest(POPUP)) element.scrollTop = 0;
    };
    document.addEventListener('focusin', onFocusIn);
    return () => document.removeEventListener('focusin', onFocusIn);
  }, [scenario, holdsDetails]);
  return scroller;
}
