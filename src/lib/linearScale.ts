// d3's `scaleLinear` and `interpolateNumber` bring its colour parser and number formats into the
// first download. These functions give the same results for numbers.

import { bisectRight } from 'd3-array';

export type LinearScale = (value: number) => number;

/** Maps 0 to `from` and 1 to `to`. */
export function interpolateNumber(from: number, to: number): LinearScale {
  return (share) => from * (1 - share) + to * share;
}

/** Maps each stop of `domain` to that of `range`. It is linear between them and constant outside. */
export function createLinearScale(
  domain: readonly number[],
  range: readonly number[],
): LinearScale {
  const first = domain[0] ?? 0;
  const last = domain.at(-1) ?? 0;
  if (last < first) return createLinearScale([...domain].reverse(), [...range].reverse());
  if (domain.length < 2) return () => range[0] ?? 0;
  return (value) => {
    const clamped = Math.max(first, Math.min(last, value));
    const next = bisectRight(domain, clamped, 1, domain.length - 1);
    const start = domain[next - 1] as number;
    const length = (domain[next] as number) - start;
    const share = length === 0 ? 0.5 : (clamped - start) / length;
    return interpolateNumber(range[next - 1] as number, range[next] as number)(share);
  };
}
