import { type RefObject, useLayoutEffect } from 'react';

/**
 * Keeps the keyboard focus in the timeline when playback removes the focused message, which would
 * otherwise send the focus to the page's body. The focus moves to the SVG itself. Moving it to a
 * neighbour, as `focusRecovery.ts` does, would make a screen reader announce another message in
 * every round.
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
