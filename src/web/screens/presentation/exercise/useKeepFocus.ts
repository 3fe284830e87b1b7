import { type RefObject, useLayoutEffect } from 'react';

/** When the button with the keyboard focus is removed, moves the focus to the container's first. */
export function useKeepFocus(container: RefObject<HTMLElement | null>): void {
  // Read while rendering, because the button is gone by the time the effect runs.
  const focused = document.activeElement;
  const hadFocus = container.current?.contains(focused) && focused?.matches(':focus-visible');
  useLayoutEffect(() => {
    const element = container.current;
    if (hadFocus && !focused?.isConnected) (element?.querySelector('button') ?? element)?.focus();
  });
}
