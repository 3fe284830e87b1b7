import { useEffectEvent, useLayoutEffect } from 'react';

interface WindowKeyOptions {
  readonly type?: 'keydown' | 'keyup';
  /** Handles a key before the focused element does. */
  readonly capture?: boolean;
  /** A selector for elements that handle their own keys, such as dialogs and text fields. */
  readonly ignoreIn?: string;
}

/** Listens for keys in the whole window, starting before the first paint so that none is lost. */
export function useWindowKeys(
  handler: (event: KeyboardEvent) => void,
  { type = 'keydown', capture = false, ignoreIn }: WindowKeyOptions = {},
): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (!ignoreIn || !isInside(event.target, ignoreIn)) handler(event);
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    window.addEventListener(type, listener, { capture });
    return () => window.removeEventListener(type, listener, { capture });
  }, [type, capture]);
}

export const isInside = (target: EventTarget | null, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;
