import { max } from 'd3-array';

/** Maps the range from 0 to a column's largest value onto a percentage of its width. */
export type BarScale = (value: number) => number;

export function createBarScale(values: readonly (number | null)[]): BarScale {
  const largest = max(values, (value) => value ?? 0) || 1;
  return (value) => (100 * value) / largest;
}
