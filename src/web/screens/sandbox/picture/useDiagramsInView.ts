import { type RefObject, useEffect, useRef } from 'react';
import { POPUP } from '../../../design-system/popups.ts';
import { useSession } from '../../../hooks/useSession.ts';

/**
 * Scrolls the sandbox's main view back up to its diagrams when the keyboard focus leaves the view,
 * and when a new run opens. In a short window, tabbing through the view scrolls down to the state
 * machines, and the run would then play out of sight.
 * @param holdsDetails whether the *Details* panel is inside the scrolling element. If so, the
 *   scroll position is left alone.
 * @returns the ref for the scrolling element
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
