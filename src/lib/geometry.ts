export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** A rectangle, positioned by its top left corner. */
export interface Box extends Point, Size {}

/** A straight line between two points. */
export interface Segment {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** Whether two boxes overlap, or are closer than `margin` in both directions. */
export const boxesOverlap = (a: Box, b: Box, margin = 0): boolean =>
  a.x < b.x + b.width + margin &&
  b.x < a.x + a.width + margin &&
  a.y < b.y + b.height + margin &&
  b.y < a.y + a.height + margin;

export function segmentCrossesBox({ x1, y1, x2, y2 }: Segment, box: Box): boolean {
  // Only the part of the segment that lies between the box's left and right edges can cross it.
  const left = Math.max(Math.min(x1, x2), box.x);
  const right = Math.min(Math.max(x1, x2), box.x + box.width);
  if (left > right) return false;
  const slope = (y2 - y1) / (x2 - x1);
  const isUpright = x1 === x2;
  const a = isUpright ? y1 : y1 + (left - x1) * slope;
  const b = isUpright ? y2 : y1 + (right - x1) * slope;
  return Math.max(a, b) > box.y && Math.min(a, b) < box.y + box.height;
}

export const getBoxAround = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

/**
 * Limits a value to the range from `min` to `max`. If `min` is greater than `max`, it returns
 * `min`.
 */
export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));
