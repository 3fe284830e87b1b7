import { cross, pairs, range, sum } from 'd3-array';
import { expect, test } from 'vitest';
import { fitCellWidth, foldLog, holdColumn } from './selectColumns';
import { createSlotScale } from './slotScale';

const getRoom = (slotsWidth) => ({ slotsWidth, cellWidth: 5, gap: 0.3 });

const draw = (columnCount, forgottenCount, kept, width) =>
  foldLog({ columnCount, forgottenCount }, kept, getRoom(width))
    .map(({ first, last, isFold }) => (isFold ? `+${last - first + 1}` : first))
    .join(' ');

test('empty columns give way first, then the oldest forgotten ones, and then the middle', () => {
  expect(draw(2, 1, [1], 34)).toBe('0 1 2 3 4 5');
  expect(draw(6, 5, [5], 34)).toBe('0 1 2 3 4 5 6');
  expect(draw(9, 8, [8], 34)).toBe('3 4 5 6 7 8 9');
  expect(draw(20, 1, [19, 1], 34)).toBe('1 +14 16 17 18 19 20');
  expect(draw(20, 1, [9, 19, 5, 1], 34)).toBe('1 +3 5 +3 9 +9 19 20');
});

test('an entry that is kept comes before the empty column', () => {
  expect(draw(4, 1, [3, 1], 16)).toBe('1 2 3');
  expect(draw(9, 1, [8, 7, 1], 19)).toBe('1 +5 7 8');
});

test('going back to any drawn column leaves it where it was', () => {
  const findLeft = (tracks, column) =>
    sum(tracks, (one) => (one.last < column ? one.width + 0.3 : 0));
  for (const [count, width] of cross([3, 7, 20], [20, 27, 34, 45]))
    for (const min of range(count)) {
      const room = getRoom(width);
      const log = { columnCount: count, forgottenCount: min, narrowCount: min, valueWidth: 3 };
      const drawn = foldLog(log, [count - 1, min], room);
      for (const { first } of drawn.filter((one) => !one.isFold && one.first < count)) {
        const held = holdColumn(first, drawn, { columnCount: first + 1 }, room);
        expect(findLeft(held, first)).toBe(findLeft(drawn, first));
        expect(findLeft(held, Infinity)).toBeLessThan(width + 0.02);
      }
    }
});

test('a column is not held if the log has grown, the room has shrunk, or a hole would be hidden', () => {
  const drawn = foldLog({ columnCount: 20, forgottenCount: 1 }, [19, 1], getRoom(34));
  const hold = (log, width = 34) => holdColumn(17, drawn, log, getRoom(width));
  expect(hold({ columnCount: 18, holes: [16] })).not.toBeNull();
  expect(hold({ columnCount: 18, holes: [9] })).toBeNull();
  expect(hold({ columnCount: 19 })).toBeNull();
  expect(hold({ columnCount: 18 }, 15)).toBeNull();
});

test('any log fits its room, shows its most important column, and skips none unnoticed', {
  tags: ['slow'],
}, () => {
  for (const [count, width] of cross(range(1, 13), range(12, 46, 3)))
    for (const [min, focus] of cross(range(count), range(count))) {
      const tracks = foldLog(
        { columnCount: count, forgottenCount: min },
        [focus, count - 1, min],
        getRoom(width),
      );
      const isSound =
        sum(tracks, (one) => one.width + 0.3) <= width + 0.02 &&
        tracks.some(({ first, isFold }) => first === focus && !isFold) &&
        pairs(tracks).every(([a, b]) => b.first === a.last + 1) &&
        tracks[0].first <= min &&
        tracks.at(-1).last >= count - 1;
      expect(isSound, `${[count, width, min, focus]}`).toBe(true);
      const fitsWhole = (count - Math.min(min, focus)) * 5.3 + 2.05 <= width;
      if (fitsWhole)
        expect(
          tracks.filter(({ isFold }) => isFold),
          `${[count, width, min, focus]}`,
        ).toEqual([]);
    }
});

test('cells get narrower rather than fold a kept column, but never narrower than their values', () => {
  const log = { columnCount: 3, forgottenCount: 0, valueWidth: 3 };
  for (const width of range(13.6, 16, 0.1))
    for (const kept of [
      [0, 1, 2],
      [2, 0, 1],
      [1, 2, 0],
    ]) {
      const cellWidth = fitCellWidth(log, kept, getRoom(width));
      const tracks = foldLog(log, kept, { ...getRoom(width), cellWidth });
      expect(tracks.map(({ isFold }) => isFold)).toEqual([false, false, false]);
    }
  expect(fitCellWidth(log, [2, 0], getRoom(14))).toBe(5);
  expect(fitCellWidth({ ...log, valueWidth: 4.9 }, [0, 1, 2], getRoom(14))).toBe(5);
});

test('a position in a fold lies within it, and one out of view at the edge', () => {
  const tracks = [
    { first: 2, last: 2, width: 4 },
    { first: 3, last: 6, width: 3 },
    { first: 7, last: 7, width: 4 },
  ];
  const scale = createSlotScale({ nameWidth: 4.5, gap: 1, gridWidth: 50 }, tracks);
  expect([0, 2, 3, 5, 7, 8, 99].map(scale.getEdge)).toEqual([5, 5, 10, 12, 14, 19, 19]);
  expect(scale.getSpan(3, 7)).toEqual({ left: '20.000%', width: '18.000%' });
});

test('a short log narrows its cells rather than fold one, and keeps its column to propose in', () => {
  for (const columnCount of [3, 4])
    for (const widthPerColumn of range(4.65, 5.25, 0.05)) {
      const log = { columnCount, forgottenCount: 0, valueWidth: 3 };
      const kept = [columnCount - 1, 0];
      const room = { ...getRoom(columnCount * widthPerColumn), spareWidth: 0 };
      const tracks = foldLog(log, kept, { ...room, cellWidth: fitCellWidth(log, kept, room) });
      expect(tracks.filter(({ isFold }) => !isFold).map(({ first }) => first)).toEqual(
        range(columnCount + 1),
      );
    }
});
