import { useLayoutEffect } from 'react';
import { usePageSession } from '../../../hooks/useSession.ts';

/** scripts/build/restingPointer.ts turns every `:hover` rule off inside this attribute. */
const RESTING = 'data-pointer-resting';

/**
 * After a step, something else may be under the pointer. Hover effects wait until the pointer
 * moves.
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
