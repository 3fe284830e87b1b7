import { cross, pairs, range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { createAnchor, selectWindow } from './columnWindow.ts';
import { fitCellWidth, hasColumn, listCells } from './selectColumns.ts';
import { createSlotScale } from './slotScale.ts';

const getRoom = (slotsWidth) => ({ slotsWidth, cellWidth: 5, gap: 0.3, visibleColumns: 3 });

const isStrip = (track) => track.isStrip === true;

const createModel = (columnCount, forgottenCount, outline = {}) => ({
  columnCount,
  forgottenCount,
  valueWidth: 3,
  rows: [],
  outline: { entryCount: columnCount, rows: [], ...outline },
});

const selectFor = (model, width, options) =>
  selectWindow(model, getRoom(width), { showsAllHeld: true, ...options });

const select = (columnCount, forgottenCount, namedColumns, width, outline = {}) =>
  selectFor(createModel(columnCount, forgottenCount, outline), width, { namedColumns }).tracks;

const draw = (...args) =>
  select(...args)
    .map((track) => (isStrip(track) ? `${track.first}–${track.last}` : track.first))
    .join(' ');

test('empty columns give way first, then the oldest forgotten ones, and then the text of held slots', () => {
  expect(draw(2, 1, [1], 34)).toBe('0 1 2 3 4 5');
  expect(draw(9, 8, [8], 34)).toBe('2 3 4 5 6 7 8 9');
  expect(draw(20, 1, [19], 34)).toBe('0–0 1–17 18 19 20');
  expect(draw(20, 1, [9], 34)).toBe('0–0 1–8 9 10–18 19 20');
});

test('an entry that is kept comes before the empty column', () => {
  expect(draw(4, 1, [3], 14)).toBe('1 2 3');
});

test('a violation, the first hole, the newest slot and a change of acceptors are cells, in that order', () => {
  const outline = { violation: 10, firstHole: 20, lastChange: 40 };
  expect(draw(100, 0, [], 38, outline)).toBe('0–9 10 11–19 20 21–39 40 41–98 99 100');
  expect(draw(100, 0, [], 20, outline)).toBe('0–9 10 11–19 20 21–98 99');
  expect(draw(100, 0, [], 10, outline)).toBe('0–9 10 11–99');
});

test('the newest entry outranks the slot in which a change of acceptors will take effect', () => {
  const outline = { entryCount: 5, lastChange: 8 };
  expect(draw(9, 0, [], 20, outline)).toBe('0–3 4 5–7 8 9');
  expect(draw(9, 0, [], 11.5, outline)).toBe('0–3 4 5–8');
});

function goBack(column, drawn, model, shorter, width) {
  const view = { anchor: createAnchor(column, drawn, model, undefined) };
  return selectFor(shorter, width, { view, focusColumn: column });
}

test('going back to a drawn column shows all that was held then, and leaves the column where it was', () => {
  const findLeft = (tracks, column) =>
    sum(tracks, (one) => (one.last < column ? one.width + 0.3 : 0));
  for (const [count, width] of cross([3, 7, 20], [20, 27, 34, 45]))
    for (const min of range(count)) {
      const model = createModel(count, min);
      const drawn = selectFor(model, width);
      for (const { first } of drawn.tracks.filter((one) => !isStrip(one) && one.first < count)) {
        const { tracks } = goBack(first, drawn, model, createModel(first + 1, 0), width);
        expect(tracks[0].first).toBe(0);
        // The first column has to make room for earlier ones.
        if (first > drawn.tracks[0].first)
          expect(findLeft(tracks, first)).toBeCloseTo(findLeft(drawn.tracks, first));
        expect(findLeft(tracks, Infinity)).toBeLessThan(width + 0.02);
      }
    }
});

test('a column is not held if the log has outgrown the columns, or the room has shrunk', () => {
  const model = createModel(20, 1);
  const drawn = selectFor(model, 34);
  const isHeld = (count, width) =>
    goBack(18, drawn, model, createModel(count, 1), width).isAnchored;
  expect([isHeld(19, 34), isHeld(25, 34), isHeld(19, 15)]).toEqual([true, false, false]);
});

test('any log fits its room, shows the caption’s column and the newest, and skips none unnoticed', {
  tags: ['slow'],
}, () => {
  for (const [count, width] of cross(range(1, 13), range(15, 46, 3)))
    for (const [min, focus] of cross(range(count), range(count))) {
      const tracks = select(count, min, [focus], width);
      const isSound =
        sum(tracks, (one) => one.width + 0.3) <= width + 0.02 &&
        (focus < min || hasColumn(tracks, focus)) &&
        hasColumn(tracks, count - 1) &&
        pairs(tracks).every(([a, b]) => b.first === a.last + 1) &&
        tracks[0].first <= min;
      expect(isSound, `${[count, width, min, focus]}`).toBe(true);
      const fitsWhole = (count - min) * 4.5 <= width;
      if (fitsWhole) expect(tracks.filter(isStrip), `${[count, width, min, focus]}`).toEqual([]);
    }
});

test('cells get narrower rather than become chips, but never narrower than their values', () => {
  const log = { columnCount: 3, forgottenCount: 0, valueWidth: 3 };
  for (const width of range(13.6, 16, 0.1)) expect(draw(3, 0, [], width)).toMatch(/^0 1 2/);
  expect(fitCellWidth({ ...log, valueWidth: 4.9 }, 0, getRoom(14))).toBe(5);
});

test('a position in a strip lies within it, and one out of view at the edge', () => {
  const tracks = [
    { first: 2, last: 2, width: 4 },
    { first: 3, last: 6, width: 3 },
    { first: 7, last: 7, width: 4 },
  ];
  const scale = createSlotScale({ nameWidth: 4.5, gap: 1, gridWidth: 50 }, tracks);
  expect([0, 2, 3, 5, 7, 8, 99].map(scale.getEdge)).toEqual([5, 5, 10, 12, 14, 19, 19]);
  expect(scale.getSpan(3, 7)).toEqual({ left: '20.000%', width: '18.000%' });
});

test('a short log narrows its cells, and keeps its column to propose in', () => {
  for (const columnCount of [3, 4])
    for (const widthPerColumn of range(4.65, 5.25, 0.05)) {
      const log = { columnCount, forgottenCount: 0, valueWidth: 3 };
      const room = { ...getRoom(columnCount * widthPerColumn), spareWidth: 0 };
      const tracks = listCells(log, 0, { ...room, cellWidth: fitCellWidth(log, 0, room) }, 0);
      expect(tracks.map(({ first }) => first)).toEqual(range(columnCount + 1));
    }
});
