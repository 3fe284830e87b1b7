import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { layoutColumns } from './layoutColumns';

const LANES = { gap: 5, ys: [5, 10, 15], bottom: 18, yOf: (lane) => 5 * lane };
const ROOM = { width: 60, height: 20, nameWidth: 3 };

test.each([1, 2, 3])('delays to S%i share a track only if they do not overlap', (lane) => {
  const columns = range(7).map((key) => ({ key, heading: [], marks: [] }));
  const delays = [0, 1, 4].map((from) => ({ lane, from, to: from + 2 }));
  const model = { columns, delays, stretches: [], key: [], earlierCount: 0 };
  const [first, overlapping, later] = layoutColumns(model, LANES, ROOM).delays;
  expect(Math.abs(overlapping.detourY - first.detourY)).toBeGreaterThan(0.4);
  expect(later.detourY).toBe(first.detourY);
});
