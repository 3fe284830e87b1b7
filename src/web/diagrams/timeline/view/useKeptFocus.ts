import { type RefObject, useLayoutEffect } from 'react';

/**
 * Playback removes messages, and the keyboard's focus would fall to the page's body with them. The drawing takes
 * it instead. A neighbour, as `focusRecovery.ts` would choose, would be read out and explained in every round.
 */
export function useKeptFocus(svg: RefObject<SVGSVGElement | null>): void {
  // This is read while rendering, because a removed element leaves no reliable event.
  const focused = svg.current?.contains(document.activeElement) ? document.activeElement : null;
  const key = focused?.getAttribute('data-target');
  useLayoutEffect(() => {
    const hasLostFocus = key && document.activeElement?.matches('body, svg :not([tabindex])');
    if (!hasLostFocus) return;
    // An arrow and its label take turns to represent a message.
    const same = svg.current?.querySelector<SVGElement>(`[data-target="${key}"][tabindex]`);
    (same ?? svg.current)?.focus({ preventScroll: true });
  });
}
