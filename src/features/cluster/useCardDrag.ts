import { type MouseEvent, type PointerEvent, useRef } from 'react';
import type { Point } from '../../lib/geometry';
import { addVectors, subtractVectors, vectorLength } from './geometry/vectors';

/** A shorter movement counts as a click. */
const DRAG_THRESHOLD_PX = 6;

interface CardDragOptions {
  readonly home: Point;
  readonly enabled: boolean;
  /** Called with the card's centre during the drag, and with null at the end. */
  drag(at: Point | null): void;
  drop(at: Point): void;
}

interface DragState {
  readonly pointer: number;
  readonly from: Point;
  readonly home: Point;
  dragging: boolean;
}

/**
 * Handlers for dragging a card with mouse, pen or touch. The click that ends a drag is suppressed.
 */
export function useCardDrag({ home, enabled, drag, drop }: CardDragOptions) {
  const dragState = useRef<DragState | null>(null);
  const dragged = useRef(false);

  function getCardCenter({ from, home: start }: DragState, event: PointerEvent): Point {
    return addVectors(start, subtractVectors({ x: event.clientX, y: event.clientY }, from));
  }

  function end(event: PointerEvent, dropped: boolean): void {
    const held = dragState.current;
    if (held?.pointer !== event.pointerId) return;
    dragState.current = null;
    if (!held.dragging) return;
    drag(null);
    if (dropped) drop(getCardCenter(held, event));
  }

  return {
    onPointerDown(event: PointerEvent) {
      dragged.current = false;
      if (!enabled || event.button !== 0 || !event.isPrimary) return;
      dragState.current = {
        pointer: event.pointerId,
        from: { x: event.clientX, y: event.clientY },
        home,
        dragging: false,
      };
    },
    onPointerMove(event: PointerEvent) {
      const held = dragState.current;
      if (held?.pointer !== event.pointerId) return;
      const at = getCardCenter(held, event);
      if (!held.dragging && vectorLength(subtractVectors(at, held.home)) < DRAG_THRESHOLD_PX)
        return;
      if (!held.dragging) event.currentTarget.setPointerCapture(event.pointerId);
      held.dragging = true;
      dragged.current = true;
      drag(at);
    },
    onPointerUp: (event: PointerEvent) => end(event, true),
    onPointerCancel: (event: PointerEvent) => end(event, false),
    onClickCapture(event: MouseEvent) {
      // `detail` is 0 for a click triggered by the keyboard.
      if (!dragged.current || event.detail === 0) return;
      dragged.current = false;
      event.preventDefault();
      event.stopPropagation();
    },
  };
}
