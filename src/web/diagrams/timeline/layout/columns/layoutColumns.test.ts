import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { layoutColumns } from './layoutColumns.ts';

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

test('a client stands below the panels, and moves none of them', () => {
  const model = { columns: [], stretches: [], key: [], namesSlots: true };
  const lanes = { ...LANES, ys: [8, 13] };
  const clients = [{ label: [{ text: 'C1' }], isCited: true }];
  const { texts, ...panels } = layoutColumns({ ...model, clients }, lanes, ROOM);
  expect(texts.find(({ kind }) => kind === 'client').box.y).toBeGreaterThanOrEqual(panels.bottom);
  expect(layoutColumns(model, lanes, ROOM)).toMatchObject(panels);
});

test('an upright word is repeated only after its symbol has meant something else', () => {
  const columns = ['crashed', 'crashed', 'suspended', 'crashed'].map((word, key) => ({
    key,
    heading: [],
    marks: [{ kind: 'fault', lane: 3, word }],
  }));
  const model = { columns, stretches: [], key: [], earlierCount: 0 };
  const layout = layoutColumns(model, LANES, { ...ROOM, width: 10 });
  expect(layout.columns.map(({ texts }) => texts.length)).toEqual([1, 0, 1, 1]);
});
