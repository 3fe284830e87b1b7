import { type RefObject, useLayoutEffect, useRef } from 'react';
import { useFlashAnimation } from '../../page/hooks/useFlashAnimation';

/** Flashes an element when `value` changes, unless `of` (the slot being shown) changed too. */
export function useFlashOnChange(value: string, of: number): RefObject<HTMLSpanElement | null> {
  const flash = useFlashAnimation();
  const element = useRef<HTMLSpanElement>(null);
  const before = useRef({ value, of });
  useLayoutEffect(() => {
    const changed = before.current.of === of && before.current.value !== value;
    before.current = { value, of };
    if (changed)
      flash(element.current, [
        { backgroundColor: 'var(--flash)' },
        { backgroundColor: 'transparent' },
      ]);
  }, [value, of, flash]);
  return element;
}
