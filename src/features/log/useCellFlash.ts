import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useFlashAnimation } from '../../page/hooks/useFlashAnimation';

/** Flashes an element when its content changes, but not on mount. */
export function useCellFlash(ref: RefObject<HTMLElement | null>, shown: string): void {
  const flash = useFlashAnimation();
  const last = useRef(shown);
  useLayoutEffect(() => {
    if (last.current === shown) return;
    last.current = shown;
    flash(ref.current, [{ filter: 'brightness(1.35) saturate(1.4)' }, { filter: 'none' }]);
  }, [ref, shown, flash]);
}
