import { type RefObject, useLayoutEffect } from 'react';

/**
 * Playback removes messages, and the keyboard's focus would fall to the page's body with them. The drawing takes
 * it instead. Another message would have a screen reader read a name in every round.
 */
export function useKeptFocus(svg: RefObject<SVGSVGElement | null>): void {
  // This is read while rendering, because a removed element leaves no reliable event.
  const hadFocus = svg.current?.contains(document.activeElement) ?? false;
  useLayoutEffect(() => {
    if (!hadFocus) return;
    // An arrow that hands its role to its label stays in the drawing, but can no longer hold the focus.
    const hasLostFocus = document.activeElement?.matches('body, svg :not([tabindex])');
    if (hasLostFocus) svg.current?.focus({ preventScroll: true });
  });
}
