import { getLoopHeight, type LaneLayout } from '../layout/geometry/geometry.ts';
import type { PlacedArrow } from '../layout/labels/placement.ts';
import type { ToPixels } from './LabelText.tsx';

// Shapes are polylines because changing a path's `d` makes the browser recompute its style.

const HEAD_LENGTH = 0.8;
const HEAD_HALF_WIDTH = 0.3;
const PAST_HEAD_SCALE = 0.65;
const LOOP_SEGMENTS = 16;

export const getCrossPoints = (x: number, y: number, r: number): string =>
  [x - r, y - r, x + r, y + r, x, y, x + r, y - r, x - r, y + r].join(' ');

/**
 * Returns the SVG points of an arrow's line and of its tip, which is an arrowhead or, for a dropped
 * message, a cross. The arrow ends `shortfall` em before its receiver.
 */
export function getArrowPoints(
  placed: PlacedArrow,
  lanes: LaneLayout,
  px: ToPixels,
  shortfall = 0,
) {
  const { x1, y1, arrow } = placed;
  const share = 1 - shortfall / (Math.hypot(placed.x2 - x1, placed.y2 - y1) || 1);
  const x2 = x1 + share * (placed.x2 - x1);
  const y2 = y1 + share * (placed.y2 - y1);
  const point = (x: number, y: number) => `${px(x)} ${px(y)}`;
  const isLoop = y1 === y2;
  const angle = isLoop ? Math.PI / 3 : Math.atan2(y2 - y1, x2 - x1);
  const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
  const isDropped = arrow.status === 'dropped';
  // The line stops inside the head, which keeps the tip sharp.
  const scale = arrow.focus === 'past' ? PAST_HEAD_SCALE : 1;
  const [length, halfWidth] = [HEAD_LENGTH * scale, HEAD_HALF_WIDTH * scale];
  const inset = isDropped ? 0 : length * 0.8;
  const [endX, endY] = [x2 - dx * inset, y2 - dy * inset];
  const bend = Math.min(1, (x2 - x1) / 3);
  const loopY = y1 - (getLoopHeight(lanes) * 4) / 3;
  const getLoopPoint = (t: number) =>
    point(bezier(t, x1, x1 + bend, x2 - bend, endX), bezier(t, y1, loopY, loopY, endY));
  const line = isLoop
    ? Array.from({ length: LOOP_SEGMENTS + 1 }, (_, i) => getLoopPoint(i / LOOP_SEGMENTS)).join(' ')
    : `${point(x1, y1)} ${point(endX, endY)}`;
  if (isDropped) return { line, tip: getCrossPoints(px(x2), px(y2), px(0.32)) };
  const corner = (side: number) =>
    point(x2 - dx * length - dy * side, y2 - dy * length + dx * side);
  const apex = point(x2, y2);
  return { line, tip: `${apex} ${corner(halfWidth)} ${corner(-halfWidth)} ${apex}` };
}

/** One coordinate of a cubic Bézier curve. */
const bezier = (t: number, a: number, b: number, c: number, d: number): number =>
  (1 - t) ** 3 * a + 3 * t * (1 - t) * ((1 - t) * b + t * c) + t ** 3 * d;

/**
 * The SVG path of the power symbol, which marks a crash and is also on the buttons that crash a
 * server. It is in em, relative to its centre.
 */
export const POWER_SIGN = 'M0 -.34V0M-.19 -.2A.29 .29 0 1 0 .19 -.2';
