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
    if (isComposing(event)) return;
    if (!ignoreIn || !isInside(event.target, ignoreIn)) handler(event);
  });
  useLayoutEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    window.addEventListener(type, listener, { capture });
    return () => window.removeEventListener(type, listener, { capture });
  }, [type, capture]);
}

/** The key code of a key that an input method has handled. */
const INPUT_METHOD_KEY_CODE = 229;

/** Whether the key belongs to an input method. Safari ends the composition before it reports the Enter that did so. */
export const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === INPUT_METHOD_KEY_CODE;

export const isInside = (target: EventTarget | null, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;
