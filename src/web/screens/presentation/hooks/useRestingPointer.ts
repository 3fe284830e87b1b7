import { useLayoutEffect } from 'react';
import { usePageSession } from '../../../hooks/useSession.ts';

/**
 * The attribute that is set on the root element to suspend hover effects.
 * scripts/build/restingPointer.ts rewrites every CSS `:hover` rule to be off while it is set.
 */
const RESTING = 'data-pointer-resting';

/**
 * Suspends hover effects after each step of the presentation, until the pointer moves. A step may
 * put a different element under a pointer that has not moved.
 */
export function useRestingPointer(): void {
  const { store, order, hover } = usePageSession();
  useLayoutEffect(() => {
    const root = document.documentElement;
    let last = '';

    function rest(): void {
      root.toggleAttribute(RESTING, true);
      hover(null);
    }

    function onPointer(event: PointerEvent): void {
      const position = `${event.screenX} ${event.screenY}`;
      if (position !== last || event.type === 'pointerdown') root.removeAttribute(RESTING);
      // Browsers also send these events when the page changes under the pointer.
      else if (root.hasAttribute(RESTING) && event.type !== 'pointermove') event.stopPropagation();
      last = position;
    }

    const listening = new AbortController();
    for (const type of ['pointerover', 'pointerout', 'pointermove', 'pointerdown'] as const)
      window.addEventListener(type, onPointer, { capture: true, signal: listening.signal });
    const unsubscribers = [
      store.subscribe((now, before) => {
        if (now.snapshot !== before.snapshot || now.lesson !== before.lesson) rest();
      }),
      order.subscribe(rest),
    ];
    return () => {
      listening.abort();
      for (const unsubscribe of unsubscribers) unsubscribe();
      root.removeAttribute(RESTING);
    };
  }, [store, order, hover]);
}
