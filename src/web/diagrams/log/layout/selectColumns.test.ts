import { cross, pairs, range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { selectWindow } from './columnWindow';
import { fitCellWidth, hasColumn, holdColumn, isBacklog, listCells } from './selectColumns';
import { createSlotScale } from './slotScale';

const getRoom = (slotsWidth) => ({ slotsWidth, cellWidth: 5, gap: 0.3, visibleColumns: 3 });

function select(columnCount, forgottenCount, namedColumns, width, outline = {}) {
  const model = {
    columnCount,
    forgottenCount,
    valueWidth: 3,
    rows: [],
    outline: { entryCount: columnCount, violations: [], recentNoOps: [], rows: [], ...outline },
  };
  return selectWindow(model, getRoom(width), { showsBacklog: true, namedColumns }, true).tracks;
}

const draw = (...args) =>
  select(...args)
    .map((track) => (isBacklog(track) ? `${track.first}–${track.last}` : track.first))
    .join(' ');

test('empty columns give way first, then the oldest forgotten ones, and then the middle', () => {
  expect(draw(2, 1, [1], 34)).toBe('0 1 2 3 4 5');
  expect(draw(9, 8, [8], 34)).toBe('2 3 4 5 6 7 8 9');
  expect(draw(20, 1, [19], 34)).toBe('1–15 16 17 18 19 20');
  expect(draw(20, 1, [9], 34)).toBe('1–8 9 10–17 18 19 20');
});

test('an entry that is kept comes before the empty column', () => {
  expect(draw(4, 1, [3], 14)).toBe('1 2 3');
});

test('a backlog grows with each slot until room ends, and never shrinks', () => {
  const widths = range(9, 200).map((count) => select(count, 1, [], 30).find(isBacklog).width);
  const steps = pairs(widths, (before, after) => after - before);
  expect(Math.min(...steps.slice(0, 25))).toBeCloseTo(0.4);
  expect(Math.min(...steps)).toBeGreaterThan(-0.01);
  expect(steps.at(-1)).toBeCloseTo(0);
});

test('a recent no-op and a change of acceptors are cells while the bar keeps a third', () => {
  const outline = { recentNoOps: [97], lastChange: 40 };
  expect(draw(100, 0, [], 38, outline)).toBe('0–39 40 41–96 97 98 99');
  expect(draw(100, 0, [], 22, outline)).toBe('0–96 97 98 99');
  expect(draw(100, 0, [], 12, outline)).toBe('0–98 99 100');
});

test('the newest entry outranks the slot in which a change of acceptors will take effect', () => {
  const outline = { entryCount: 5, lastChange: 8 };
  expect(draw(9, 0, [], 20, outline)).toBe('0–3 4 5–7 8');
  expect(draw(9, 0, [], 12, outline)).toBe('0–3 4 5');
});

test('going back to any drawn column leaves it where it was', () => {
  const findLeft = (tracks, column) =>
    sum(tracks, (one) => (one.last < column ? one.width + 0.3 : 0));
  for (const [count, width] of cross([3, 7, 20], [20, 27, 34, 45]))
    for (const min of range(count)) {
      const drawn = select(count, min, [], width);
      const room = {
        ...getRoom(width),
        cellWidth: drawn.find((one) => one.last === count - 1).width,
      };
      for (const { first } of drawn.filter((one) => !isBacklog(one) && one.first < count)) {
        const held = holdColumn(first, drawn, { columnCount: first + 1 }, room);
        expect(findLeft(held, first)).toBe(findLeft(drawn, first));
        expect(findLeft(held, Infinity)).toBeLessThan(width + 0.02);
      }
    }
});

test('a column is not held if the log has grown, the room has shrunk, or a hole would be hidden', () => {
  const drawn = select(20, 1, [], 34);
  const hold = (log, width = 34) => holdColumn(17, drawn, log, getRoom(width));
  expect(hold({ columnCount: 18, outline: { firstHole: 16 } })).not.toBeNull();
  expect(hold({ columnCount: 18, outline: { firstHole: 9 } })).toBeNull();
  expect(hold({ columnCount: 19 })).toBeNull();
  expect(hold({ columnCount: 18 }, 15)).toBeNull();
});

test('any log fits its room, shows the caption’s column and the newest, and skips none unnoticed', {
  tags: ['slow'],
}, () => {
  for (const [count, width] of cross(range(1, 13), range(12, 46, 3)))
    for (const [min, focus] of cross(range(count), range(count))) {
      const tracks = select(count, min, [focus], width);
      const isSound =
        sum(tracks, (one) => one.width + 0.3) <= width + 0.02 &&
        hasColumn(tracks, focus) &&
        hasColumn(tracks, count - 1) &&
        pairs(tracks).every(([a, b]) => b.first === a.last + 1) &&
        tracks[0].first <= min;
      expect(isSound, `${[count, width, min, focus]}`).toBe(true);
      const fitsWhole = (count - Math.min(min, focus)) * 4.5 <= width;
      if (fitsWhole) expect(tracks.filter(isBacklog), `${[count, width, min, focus]}`).toEqual([]);
    }
});

test('cells get narrower rather than make a backlog, but never narrower than their values', () => {
  const log = { columnCount: 3, forgottenCount: 0, valueWidth: 3 };
  for (const width of range(13.6, 16, 0.1)) expect(draw(3, 0, [], width)).toMatch(/^0 1 2/);
  expect(fitCellWidth({ ...log, valueWidth: 4.9 }, 0, getRoom(14))).toBe(5);
});

test('a position in a backlog lies within it, and one out of view at the edge', () => {
  const tracks = [
    { first: 2, last: 2, width: 4 },
    { first: 3, last: 6, width: 3 },
    { first: 7, last: 7, width: 4 },
  ];
  const scale = createSlotScale({ nameWidth: 4.5, gap: 1, gridWidth: 50 }, tracks);
  expect([0, 2, 3, 5, 7, 8, 99].map(scale.getEdge)).toEqual([5, 5, 10, 12, 14, 19, 19]);
  expect([6, 10.5, 13.5].map(scale.findColumn)).toEqual([2, 3, 6]);
  expect(scale.getSpan(3, 7)).toEqual({ left: '20.000%', width: '18.000%' });
});

test('a short log narrows its cells, and keeps its column to propose in', () => {
  for (const columnCount of [3, 4])
    for (const widthPerColumn of range(4.65, 5.25, 0.05)) {
      const log = { columnCount, forgottenCount: 0, valueWidth: 3 };
      const room = { ...getRoom(columnCount * widthPerColumn), spareWidth: 0 };
      const tracks = listCells(log, 0, { ...room, cellWidth: fitCellWidth(log, 0, room) });
      expect(tracks.map(({ first }) => first)).toEqual(range(columnCount + 1));
    }
});
