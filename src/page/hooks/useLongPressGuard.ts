import { type TouchEvent, useRef } from 'react';

/** A touch this long opens the context menu. */
const LONG_PRESS_MS = 600;

/** Touch handlers that stop the end of a long press from clicking or moving focus. */
export function useLongPressGuard() {
  const touchedAt = useRef(0);
  return {
    onTouchStart(event: TouchEvent) {
      touchedAt.current = event.timeStamp;
    },
    onTouchEnd(event: TouchEvent) {
      if (event.timeStamp - touchedAt.current >= LONG_PRESS_MS) event.preventDefault();
    },
  };
}
