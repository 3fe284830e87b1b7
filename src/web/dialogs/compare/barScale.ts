import { max } from 'd3-array';
import { type ScaleLinear, scaleLinear } from 'd3-scale';

/** Maps the range from 0 to a column's largest value onto a percentage of its width. */
export type BarScale = ScaleLinear<number, number>;

export function createBarScale(values: readonly (number | null)[]): BarScale {
  return scaleLinear([0, max(values, (value) => value ?? 0) || 1], [0, 100]);
}
