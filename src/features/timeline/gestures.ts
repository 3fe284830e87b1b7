import { brushX, type D3BrushEvent, type D3ZoomEvent, select, zoom, zoomIdentity } from 'd3';
import { viewXToTime } from './timeScale';
import type { TimelineViewport } from './viewport';

/** As a power of two, so two wheel notches double the zoom. */
const MAX_ZOOM_PER_EVENT = 0.5;

/**
 * The zoom of one wheel event, as a power of two. Browsers report a pinch as many small deltas, and
 * a wheel notch as one delta of 100.
 */
export function getWheelZoom({
  deltaY,
  deltaMode,
}: Pick<WheelEvent, 'deltaY' | 'deltaMode'>): number {
  const power = -deltaY * (deltaMode === 0 ? 0.02 : 0.5);
  return Math.max(-MAX_ZOOM_PER_EVENT, Math.min(MAX_ZOOM_PER_EVENT, power));
}

/**
 * Dragging pans; pinch and Ctrl+wheel zoom.
 * @returns a function that removes the listeners
 */
export function attachPanZoom(
  element: SVGSVGElement,
  viewport: TimelineViewport,
  left: number,
): () => void {
  const svg = select<SVGSVGElement, unknown>(element);
  let last = zoomIdentity;
  const behaviour = zoom<SVGSVGElement, unknown>()
    .filter((event: MouseEvent) =>
      event.type === 'wheel' ? event.ctrlKey || event.metaKey : !event.shiftKey && !event.button,
    )
    .wheelDelta(getWheelZoom)
    .clickDistance(4)
    .on('zoom', ({ transform }: D3ZoomEvent<SVGSVGElement, unknown>) => {
      const ratio = transform.k / last.k;
      const moved = transform.x - last.x * ratio;
      last = transform;
      if (Math.abs(ratio - 1) < 1e-6) {
        if (moved !== 0) viewport.pan(-moved);
      }
      // The transform's fixed point is the centre of the zoom.
      else viewport.zoom(1 / ratio, moved / (1 - ratio) - left);
    });
  svg.call(behaviour).on('dblclick.zoom', null);
  return () => {
    svg.on('.zoom', null);
  };
}

const MIN_BRUSH_WIDTH = 6;

/**
 * Shift+drag zooms to a time span.
 * @returns a function that removes the brush
 */
export function attachSpanBrush(
  element: SVGGElement,
  viewport: TimelineViewport,
  width: number,
  height: number,
): () => void {
  const group = select<SVGGElement, unknown>(element);
  const behaviour = brushX<unknown>()
    .extent([
      [0, 0],
      [width, height],
    ])
    .keyModifiers(false)
    .filter((event: MouseEvent) => event.shiftKey && !event.button)
    .on('end', ({ selection, sourceEvent }: D3BrushEvent<unknown>) => {
      if (!selection || !sourceEvent) return;
      const [from, to] = selection as [number, number];
      behaviour.clear(group);
      const view = viewport.view();
      if (to - from >= MIN_BRUSH_WIDTH)
        viewport.showSpan(viewXToTime(view, from), viewXToTime(view, to));
    });
  group.call(behaviour);
  return () => {
    group.on('.brush', null).selectAll('*').remove();
  };
}
