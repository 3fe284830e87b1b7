import { describe, expect, test } from 'vitest';
import {
  clampView,
  getFrameTransform,
  getRenderFrame,
  getViewFollowingNow,
  getViewForSpan,
  getViewForWholeRun,
  isViewOutsideFrame,
  panView,
  START_PADDING_PX,
  type TimeView,
  timeToViewX,
  timeToX,
  type ViewBounds,
  zoomView,
} from './timeScale';

const WIDTH = 500;
const bounds: ViewBounds = { end: 2_000_000, maxSpan: 2_500_000 };
const view: TimeView = { start: 100_000, perPx: 1000 };

describe('a time view', () => {
  test('zooms around the pointer', () => {
    const near = zoomView(view, 0.5, 200, WIDTH, bounds);
    expect(near.perPx).toBe(500);
    expect(timeToViewX(near, 300_000)).toBe(200);
  });

  test('shows no less than 5 ms and no more than the whole run', () => {
    expect(zoomView(view, 1e-9, 200, WIDTH, bounds).perPx * WIDTH).toBe(5_000);
    expect(zoomView(view, 1e9, 200, WIDTH, bounds).perPx * WIDTH).toBe(2_500_000);
  });

  test('cannot be panned away from the run', () => {
    expect(clampView(panView(view, -1e6), WIDTH, bounds).start).toBe(-START_PADDING_PX * 1000);
    const last = clampView(panView(view, 1e6), WIDTH, bounds);
    expect(timeToViewX(last, bounds.end)).toBeCloseTo(0.2 * WIDTH);
  });

  test('fits the whole run or a selected span', () => {
    const whole = getViewForWholeRun(2_000_000, WIDTH);
    expect(timeToViewX(whole, 0)).toBeCloseTo(START_PADDING_PX);
    expect(timeToViewX(whole, 2_000_000)).toBeCloseTo(0.8 * WIDTH);
    expect(getViewForSpan(100_000, 200_000, WIDTH)).toEqual({ start: 100_000, perPx: 200 });
  });
});

describe('following the current time', () => {
  test('leaves the view unchanged while the current time is visible', () => {
    expect(getViewFollowingNow(view, 400_000, WIDTH)).toBe(view);
  });

  test('keeps the current time at four fifths of the width', () => {
    expect(timeToViewX(getViewFollowingNow(view, 700_000, WIDTH), 700_000)).toBeCloseTo(400);
  });

  test('jumps back when the current time leaves on the left', () => {
    const later = { start: 1_500_000, perPx: 1000 };
    expect(timeToViewX(getViewFollowingNow(later, 1_400_000, WIDTH), 1_400_000)).toBeCloseTo(400);
  });

  test('stops at the beginning', () => {
    const rest = getViewFollowingNow({ start: 900_000, perPx: 1000 }, 0, WIDTH);
    expect(timeToViewX(rest, 0)).toBeCloseTo(START_PADDING_PX);
    expect(getViewFollowingNow(rest, 0, WIDTH)).toBe(rest);
  });
});

describe('a render frame', () => {
  test('is valid until the view leaves it, and keeps its scale when panned', () => {
    const frame = getRenderFrame(view, WIDTH, null);
    const near = panView(view, 299);
    const far = panView(view, 301);
    expect(isViewOutsideFrame(frame, near, WIDTH)).toBe(false);
    expect(isViewOutsideFrame(frame, far, WIDTH)).toBe(true);
    expect(getRenderFrame(far, WIDTH, frame).scale).toBe(frame.scale);
    expect(getRenderFrame(panView(view, 30_000), WIDTH, frame).scale).not.toBe(frame.scale);
  });

  test('is transformed so that every time lines up with the view', () => {
    const { scale } = getRenderFrame(view, WIDTH, null);
    const next = zoomView(panView(view, 40), 0.7, 130, WIDTH, bounds);
    const { x, k } = getFrameTransform(scale, next);
    for (const time of [0, 123_456, 1_000_000]) {
      expect(x + k * timeToX(scale, time)).toBeCloseTo(timeToViewX(next, time), 6);
    }
  });
});
