import { useEffect, useState } from 'react';
import { isFocusedByPointer } from '../../../design-system/focusTracking.ts';

const IDLE_MS = 2500;
const FADING_BUTTON =
  ':fullscreen [aria-haspopup], [data-quiet] :is(button, [type="radio"]):not([data-stays])';

/**
 * Whether the pointer is idle. It is true until the pointer is first used, and again after
 * `IDLE_MS` without pointer activity.
 */
export function usePointerIdle(): boolean {
  const [isIdle, setIdle] = useState(true);
  useEffect(() => {
    let timer: number | undefined;
    function rest(): void {
      setIdle(true);
      // A key press or a menu that closes leaves a clicked button looking as if the keyboard had focused it.
      const focused = document.querySelector<HTMLElement>(`:is(${FADING_BUTTON}):focus`);
      if (isFocusedByPointer(focused)) focused?.blur();
    }
    function wake({ type, target }: Event): void {
      // Clicking through a talk must not bring the other controls back at every step.
      const isStep =
        type === 'pointerdown' && target instanceof Element && target.closest('[data-stays]');
      if (isStep) return;
      setIdle(false);
      window.clearTimeout(timer);
      timer = window.setTimeout(rest, IDLE_MS);
    }
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerdown'])
      window.addEventListener(type, wake, { capture: true, signal: listening.signal });
    return () => {
      listening.abort();
      window.clearTimeout(timer);
    };
  }, []);
  return isIdle;
}
