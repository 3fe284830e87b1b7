import { type RefObject, useEffect, useLayoutEffect, useState } from 'react';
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
  const gestures = useLazyGestures(diagram);

  useEffect(() => {
    const element = diagram.current;
    return element ? panByWheel(element, viewport) : undefined;
  }, [diagram, viewport]);

  useLayoutEffect(() => {
    const element = diagram.current;
    return element ? gestures?.attachPanZoom(element, viewport, left) : undefined;
  }, [gestures, diagram, viewport, left]);

  useLayoutEffect(() => {
    const group = brush.current;
    return group ? gestures?.attachSpanBrush(group, viewport, width, height) : undefined;
  }, [gestures, brush, viewport, width, height]);
}

type Gestures = typeof import('./gestures');

let loaded: Gestures | null = null;

/**
 * Loads the D3 gesture code when a pointer first enters. A gesture that started in the meantime is
 * replayed.
 */
function useLazyGestures(diagram: RefObject<SVGSVGElement | null>): Gestures | null {
  const [gestures, setGestures] = useState(loaded);
  const [pending] = useState<{ event: Event | null }>({ event: null });

  useEffect(() => {
    const element = diagram.current;
    if (!element || gestures) return;
    async function load() {
      loaded ??= await import('./gestures');
      setGestures(loaded);
    }
    function rememberEvent(event: Event) {
      if (event instanceof WheelEvent && !event.ctrlKey && !event.metaKey) return;
      // Otherwise the browser would zoom the page.
      if (event instanceof WheelEvent) event.preventDefault();
      pending.event = event;
    }
    const clearPending = () => {
      pending.event = null;
    };
    const until = new AbortController();
    const { signal } = until;
    element.addEventListener('pointerenter', load, { signal, once: true });
    element.addEventListener('wheel', rememberEvent, { signal, passive: false });
    for (const type of ['mousedown', 'touchstart'])
      element.addEventListener(type, rememberEvent, { signal });
    for (const type of ['mouseup', 'touchend', 'touchcancel'])
      window.addEventListener(type, clearPending, { signal });
    return () => until.abort();
  }, [diagram, gestures, pending]);

  // Runs after the layout effects have attached D3 to the elements.
  useEffect(() => {
    const { event } = pending;
    pending.event = null;
    if (gestures && event) event.target?.dispatchEvent(cloneEvent(event));
  }, [gestures, pending]);

  return gestures;
}

function cloneEvent(event: Event): Event {
  const Kind = event.constructor as new (type: string, init: object) => Event;
  return new Kind(event.type, asInit(event));
}

/** An event's fields are inherited, so spreading it would copy none. */
function asInit(event: Event): object {
  const init: Record<string, unknown> = {};
  for (const key in event) init[key] = event[key as keyof Event];
  return init;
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
