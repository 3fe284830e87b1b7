import type { Micros } from '../../sim/time';
import {
  clampView,
  getRenderFrame,
  getViewFollowingNow,
  getViewForSpan,
  getViewForWholeRun,
  isViewOutsideFrame,
  panView,
  type RenderFrame,
  type TimeView,
  timeToViewX,
  type ViewBounds,
  zoomView,
} from './timeScale';

/**
 * The timeline's visible time range. The view changes with every gesture and clock tick, outside
 * React. The frame is the range that React rendered; it is renewed when the view leaves it, or
 * shortly after the last zoom.
 */
export interface TimelineViewport {
  view(): TimeView;
  width(): number;
  frame(): RenderFrame;
  isFollowing(): boolean;
  /**
   * Subscribes to changes of the view.
   * @returns a function that unsubscribes
   */
  onMove(listener: () => void): () => void;
  /** Subscribes to changes of the frame and of `isFollowing`. */
  onFrame(listener: () => void): () => void;
  resize(width: number): void;
  /** Resets the view to show `span` of time. */
  reset(span: Micros): void;
  /** Call when the current time changes. */
  setNow(now: Micros): void;
  follow(): void;
  /**
   * Call after a jump. While following, it makes the view depend only on the current time, not on
   * how it was reached.
   */
  snapToNow(): void;
  pan(pixels: number): void;
  /** Zooms around `x`. The default is the current time while following, otherwise the centre. */
  zoom(factor: number, x?: number): void;
  fit(): void;
  showSpan(from: Micros, to: Micros): void;
  /** Pans so that a time is in view. */
  reveal(time: Micros): void;
}

/** The delay between the last zoom and rendering at the new scale. */
const SETTLE_MS = 120;
/** A span fills the width, clamped to this range in pixels. A wider panel shows more time. */
const [MIN_SPAN_WIDTH, MAX_SPAN_WIDTH] = [280, 900];

export function createTimelineViewport(
  bounds: () => ViewBounds,
  now: () => Micros,
): TimelineViewport {
  let width = 500;
  let view: TimeView = { start: 0, perPx: 1000 };
  let frame = getRenderFrame(view, width, null);
  let isFollowing = true;
  let span: Micros | null = null;
  let sized = false;
  let timer: ReturnType<typeof setTimeout> | null = null;
  const moveListeners = new Set<() => void>();
  const frameListeners = new Set<() => void>();

  function notify(listeners: Set<() => void>): void {
    for (const listener of listeners) listener();
  }

  function settle(): void {
    if (timer !== null) clearTimeout(timer);
    timer = null;
    frame = getRenderFrame(view, width, frame);
    notify(frameListeners);
  }

  function show(next: TimeView): void {
    const zooms = next.perPx !== frame.scale.perPx;
    if (next.start === view.start && next.perPx === view.perPx) return;
    view = next;
    notify(moveListeners);
    if (!zooms && isViewOutsideFrame(frame, view, width)) settle();
    else if (zooms) settleLater();
  }

  /** During a continuous zoom, the frame is still renewed periodically. */
  function settleLater(): void {
    if (timer !== null && isViewOutsideFrame(frame, view, width)) return;
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(settle, SETTLE_MS);
  }

  function setFollowing(next: boolean): void {
    if (isFollowing === next) return;
    isFollowing = next;
    notify(frameListeners);
  }

  /** The view with the current time at its standard position. */
  function getViewAnchoredAtNow(perPx: number): TimeView {
    return getViewFollowingNow({ start: Number.NEGATIVE_INFINITY, perPx }, now(), width);
  }

  function begin(): void {
    if (span === null || !sized) return;
    view = getViewAnchoredAtNow(span / Math.max(MIN_SPAN_WIDTH, Math.min(MAX_SPAN_WIDTH, width)));
    isFollowing = true;
    notify(moveListeners);
    settle();
  }

  return {
    view: () => view,
    width: () => width,
    frame: () => frame,
    isFollowing: () => isFollowing,
    onMove(listener) {
      moveListeners.add(listener);
      return () => moveListeners.delete(listener);
    },
    onFrame(listener) {
      frameListeners.add(listener);
      return () => frameListeners.delete(listener);
    },
    resize(next) {
      if (next === width && sized) return;
      width = Math.max(1, next);
      const first = !sized;
      sized = true;
      if (first) return begin();
      if (isFollowing) view = getViewFollowingNow(view, now(), width);
      notify(moveListeners);
      settle();
    },
    reset(next) {
      span = next;
      begin();
    },
    setNow(time) {
      if (isFollowing) show(getViewFollowingNow(view, time, width));
    },
    follow() {
      setFollowing(true);
      show(getViewFollowingNow(view, now(), width));
    },
    snapToNow() {
      if (!isFollowing || !sized) return;
      view = getViewAnchoredAtNow(view.perPx);
      frame = getRenderFrame(view, width, null);
      notify(moveListeners);
      settle();
    },
    pan(pixels) {
      setFollowing(false);
      show(clampView(panView(view, pixels), width, bounds()));
    },
    zoom(factor, x) {
      const nowX = timeToViewX(view, now());
      const present = isFollowing && nowX >= 0 && nowX <= width ? nowX : width / 2;
      const next = zoomView(view, factor, x ?? present, width, bounds());
      if (timeToViewX(next, now()) > width) setFollowing(false);
      show(next);
    },
    fit() {
      setFollowing(true);
      show(getViewForWholeRun(bounds().end, width));
    },
    showSpan(from, to) {
      setFollowing(false);
      show(clampView(getViewForSpan(from, to, width), width, bounds()));
    },
    reveal(time) {
      const x = timeToViewX(view, time);
      if (x >= 0 && x <= width * 0.95) return;
      setFollowing(false);
      show(clampView(panView(view, x - width / 2), width, bounds()));
    },
  };
}
