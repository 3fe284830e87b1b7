import { max } from 'd3-array';
import { createLinearScale, type LinearScale } from '../../lib/linearScale';

/** Maps the range from 0 to a column's largest value onto a percentage of its width. */
export type BarScale = LinearScale;

export function createBarScale(values: readonly (number | null)[]): BarScale {
  return createLinearScale([0, max(values, (value) => value ?? 0) || 1], [0, 100]);
}
