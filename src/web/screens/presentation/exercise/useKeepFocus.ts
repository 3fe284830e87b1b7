import { type RefObject, useLayoutEffect } from 'react';

/**
 * When the button that has the keyboard focus is removed from `container`, moves the focus to the
 * container's first button.
 */
export function useKeepFocus(container: RefObject<HTMLElement | null>): void {
  // Read while rendering, because the button is gone by the time the effect runs.
  const focused = document.activeElement;
  const hadFocus = container.current?.contains(focused) && focused?.matches(':focus-visible');
  useLayoutEffect(() => {
    const element = container.current;
    if (hadFocus && !focused?.isConnected) (element?.querySelector('button') ?? element)?.focus();
  });
}
