import { useEffectEvent, useLayoutEffect } from 'react';

interface WindowKeyOptions {
  readonly type?: 'keydown' | 'keyup';
  /**
   * Whether to listen in the capture phase, so that the handler runs before the focused element's.
   */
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

/** The `keyCode` that browsers report for a key handled by an input method editor (IME). */
const INPUT_METHOD_KEY_CODE = 229;

/**
 * Whether the key event is part of composing text with an input method editor (IME). It also checks
 * the key code, because Safari ends the composition before it reports the Enter key that ended it.
 */
export const isComposing = (event: KeyboardEvent): boolean =>
  event.isComposing || event.keyCode === INPUT_METHOD_KEY_CODE;

export const isInside = (target: EventTarget | null, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null;
