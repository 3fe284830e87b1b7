import { bisectRight } from 'd3-array';
import { clamp } from './geometry';

// d3 interpolates too, but brings colour parsing and number formats into every download.

/** The number that lies this share of the way from one to the other. */
export const interpolate = (from: number, to: number, share: number): number =>
  from * (1 - share) + to * share;

/**
 * The function that passes straight through the points (xs[i], ys[i]), and is level beyond the first
 * and the last.
 * @param xs in ascending order
 */
export function interpolatePoints(
  xs: readonly number[],
  ys: readonly number[],
): (x: number) => number {
  return (x) => {
    const next = clamp(bisectRight(xs, x), 1, xs.length - 1);
    const x1 = xs[next - 1] as number;
    const x2 = xs[next] as number;
    const share = x1 === x2 ? 0.5 : clamp((x - x1) / (x2 - x1), 0, 1);
    return interpolate(ys[next - 1] as number, ys[next] as number, share);
  };
}
