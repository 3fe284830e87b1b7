import type { MouseEvent } from 'react';

/** Leaves clicks that open a new tab or window to the browser. */
export const onPlainClick =
  (open: () => void) =>
  (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open();
  };
