import type { MouseEvent } from 'react';

/**
 * Creates a click handler for a link, which calls `open` instead of navigating. Clicks with Ctrl,
 * Cmd or Shift are left to the browser, so that they open a new tab or window.
 */
export const onPlainClick =
  (open: () => void) =>
  (event: MouseEvent): void => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open();
  };
