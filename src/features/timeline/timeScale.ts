import type { Micros } from '../../sim/time';

/** Maps time to pixels: x = (time - origin) / perPx. */
export interface TimeScale {
  readonly origin: Micros;
  /** Microseconds of virtual time per pixel. */
  readonly perPx: number;
}

/** The visible range: the time at the left edge, and the zoom. */
export interface TimeView {
  readonly start: Micros;
  readonly perPx: number;
}

/** The scale and time range for which elements were rendered. */
export interface RenderFrame {
  readonly scale: TimeScale;
  readonly from: Micros;
  readonly to: Micros;
}

/** `end` is the latest time in the run, and `maxSpan` the longest span that may be visible. */
export interface ViewBounds {
  readonly end: Micros;
  readonly maxSpan: Micros;
}

/** Empty space before time 0. */
export const START_PADDING_PX = 16;
export const MIN_VIEW_SPAN: Micros = 5_000;
/** Elements are rendered this far beyond both edges. */
const OVERSCAN_PX = 300;
/**
 * Coordinates far from the origin lose precision, so a scale is reused only within this distance.
 */
const MAX_ORIGIN_DISTANCE_PX = 20_000;
/**
 * While following, the current time stays between `MIN_NOW_POSITION` and this fraction of the
 * width.
 */
const NOW_POSITION = 0.8;
const MIN_NOW_POSITION = 0.03;

export const timeToX = ({ origin, perPx }: TimeScale, time: Micros): number =>
  (time - origin) / perPx;

export const viewXToTime = (view: TimeView, x: number): Micros => view.start + x * view.perPx;

export const timeToViewX = (view: TimeView, time: Micros): number =>
  (time - view.start) / view.perPx;

export function clampView(
  { start, perPx }: TimeView,
  width: number,
  { end, maxSpan }: ViewBounds,
): TimeView {
  const zoom = clamp(perPx, MIN_VIEW_SPAN / width, Math.max(MIN_VIEW_SPAN, maxSpan) / width);
  const first = -START_PADDING_PX * zoom;
  const last = Math.max(first, end - width * zoom * 0.2);
  return { start: clamp(start, first, last), perPx: zoom };
}

/** Zooms around the time at `x`. A `factor` above 1 zooms out. */
export function zoomView(
  view: TimeView,
  factor: number,
  x: number,
  width: number,
  bounds: ViewBounds,
): TimeView {
  const { perPx } = clampView({ ...view, perPx: view.perPx * factor }, width, bounds);
  return clampView({ start: viewXToTime(view, x) - x * perPx, perPx }, width, bounds);
}

export function panView(view: TimeView, pixels: number): TimeView {
  return { ...view, start: view.start + pixels * view.perPx };
}

export function getViewForSpan(from: Micros, to: Micros, width: number): TimeView {
  return { start: from, perPx: Math.max(MIN_VIEW_SPAN, to - from) / width };
}

/** Fits the whole run, with its end at `NOW_POSITION`. */
export function getViewForWholeRun(end: Micros, width: number): TimeView {
  const perPx = Math.max(MIN_VIEW_SPAN, end) / (width * NOW_POSITION - START_PADDING_PX);
  return { start: -START_PADDING_PX * perPx, perPx };
}

/** Pans so that `now` is in view. Returns the same object if it already is. */
export function getViewFollowingNow(view: TimeView, now: Micros, width: number): TimeView {
  const place = timeToViewX(view, now) / width;
  if (place <= NOW_POSITION && place >= MIN_NOW_POSITION) return view;
  const start = Math.max(-START_PADDING_PX * view.perPx, now - NOW_POSITION * width * view.perPx);
  return Math.abs(start - view.start) < view.perPx / 100 ? view : { ...view, start };
}

/** Reuses the previous frame's scale when possible. */
export function getRenderFrame(
  view: TimeView,
  width: number,
  previous: RenderFrame | null,
): RenderFrame {
  const from = viewXToTime(view, -OVERSCAN_PX);
  const to = viewXToTime(view, width + OVERSCAN_PX);
  const old = previous?.scale;
  const isReusable =
    old?.perPx === view.perPx && Math.abs(timeToX(old, view.start)) < MAX_ORIGIN_DISTANCE_PX;
  return { scale: isReusable ? old : { origin: view.start, perPx: view.perPx }, from, to };
}

export function isViewOutsideFrame(frame: RenderFrame, view: TimeView, width: number): boolean {
  return view.start < frame.from || viewXToTime(view, width) > frame.to;
}

/** The translation `x` and scale `k` that map content rendered at this scale into the view. */
export function getFrameTransform(
  { origin, perPx }: TimeScale,
  view: TimeView,
): { x: number; k: number } {
  return { x: (origin - view.start) / view.perPx, k: perPx / view.perPx };
}

function clamp(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}
