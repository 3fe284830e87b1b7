import { useEffect, useEffectEvent } from 'react';
import { isInside } from './useWindowKeys.ts';

/**
 * While `isActive` is true, calls `callback` on each pointer press outside the elements that match
 * `selector`.
 */
export function usePressOutside(selector: string, isActive: boolean, callback: () => void): void {
  const onPress = useEffectEvent(({ target }: PointerEvent) => {
    if (!isInside(target, selector)) callback();
  });
  useEffect(() => {
    if (!isActive) return;
    const listener = (event: PointerEvent): void => onPress(event);
    window.addEventListener('pointerdown', listener, { capture: true });
    return () => window.removeEventListener('pointerdown', listener, { capture: true });
  }, [isActive]);
}
