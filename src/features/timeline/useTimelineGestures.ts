import { type RefObject, useEffect, useLayoutEffect } from 'react';
import { attachPanZoom, attachSpanBrush } from './gestures';
import type { TimelineViewport } from './viewport';

interface GestureOptions {
  readonly diagram: RefObject<SVGSVGElement | null>;
  readonly brush: RefObject<SVGGElement | null>;
  readonly viewport: TimelineViewport;
  /** The x at which the time axis starts. */
  readonly left: number;
  readonly width: number;
  readonly height: number;
}

/**
 * Drag and wheel pan, pinch zooms, and Shift+drag selects a span. D3 only interprets the gestures;
 * the viewport holds the state.
 */
export function useTimelineGestures({
  diagram,
  brush,
  viewport,
  left,
  width,
  height,
}: GestureOptions): void {
  useEffect(() => {
    const element = diagram.current;
    return element ? panByWheel(element, viewport) : undefined;
  }, [diagram, viewport]);

  useLayoutEffect(() => {
    const element = diagram.current;
    return element ? attachPanZoom(element, viewport, left) : undefined;
  }, [diagram, viewport, left]);

  useLayoutEffect(() => {
    const group = brush.current;
    return group ? attachSpanBrush(group, viewport, width, height) : undefined;
  }, [brush, viewport, width, height]);
}

/** The wheel pans without a modifier key, on either axis. */
function panByWheel(element: SVGSVGElement, viewport: TimelineViewport): () => void {
  function onWheel(event: WheelEvent) {
    if (event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    const delta = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
    viewport.pan(event.deltaMode === WheelEvent.DOM_DELTA_LINE ? delta * 16 : delta);
  }
  element.addEventListener('wheel', onWheel, { passive: false });
  return () => element.removeEventListener('wheel', onWheel);
}
