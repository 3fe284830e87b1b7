import { type MouseEvent, type PointerEvent, useEffect, useRef, useState } from 'react';

/** In viewport coordinates. */
export interface MenuPosition {
  readonly x: number;
  readonly y: number;
}

/** For browsers that fire no `contextmenu` event on a long press. */
const LONG_PRESS_MS = 700;

/**
 * Opens a context menu on right click, long press or Shift+F10, unless the event's default was
 * prevented.
 * @param onOpenRequest returns whether the element has a menu
 */
export function useContextMenu(onOpenRequest: (element: EventTarget) => boolean) {
  const [point, setPoint] = useState<MenuPosition | null>(null);
  const longPressTimer = useRef(0);
  const cancelLongPress = () => clearTimeout(longPressTimer.current);
  useEffect(() => () => clearTimeout(longPressTimer.current), []);

  function requestOpen({ target, clientX, clientY }: MouseEvent): void {
    if (onOpenRequest(target)) setPoint({ x: clientX, y: clientY });
  }

  const listeners = {
    onContextMenu(event: MouseEvent) {
      cancelLongPress();
      if (event.defaultPrevented) return;
      event.preventDefault();
      requestOpen(event);
    },
    onPointerDown(event: PointerEvent) {
      cancelLongPress();
      if (event.pointerType === 'mouse' || event.defaultPrevented) return;
      longPressTimer.current = window.setTimeout(() => requestOpen(event), LONG_PRESS_MS);
    },
    onPointerMove: cancelLongPress,
    onPointerUp: cancelLongPress,
    onPointerCancel: cancelLongPress,
  };
  return { point, close: () => setPoint(null), listeners };
}
