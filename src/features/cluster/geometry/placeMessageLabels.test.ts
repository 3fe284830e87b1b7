import { expect, test } from 'vitest';
import type { LabelOffset } from './labelOffsets';
import { placeMessageLabels } from './placeMessageLabels';

const RIGHT: LabelOffset = { x: 10, y: 0, anchor: 'start' };
const LEFT: LabelOffset = { x: -10, y: 0, anchor: 'end' };
const speaking = (id: number) => ({ id, size: { width: 40, height: 12 }, places: [RIGHT, LEFT] });

test('a label takes its best position unless an icon or another label is there', () => {
  const marks = new Map([
    [1, { x: 100, y: 0 }],
    [2, { x: 100, y: 5 }],
    [3, { x: 100, y: 100 }],
    [4, { x: 120, y: 100 }],
  ]);
  const places = placeMessageLabels([speaking(1), speaking(2), speaking(3)], marks, 8);
  expect(places.get(1)).toMatchObject({ x: 130, y: 0 });
  expect(places.get(2)).toMatchObject({ x: 70, y: 5 });
  expect(places.get(3)).toMatchObject({ x: 70, y: 100 });
});

test('a label that does not fit is omitted', () => {
  const marks = new Map([1, 2, 3].map((id) => [id, { x: 100, y: id }]));
  const places = placeMessageLabels([1, 2, 3].map(speaking), marks, 2);
  expect([...places.keys()]).toEqual([1, 2]);
});

test('a label covers a card only as a last resort', () => {
  const marks = new Map([[1, { x: 100, y: 0 }]]);
  const cards = [150, 50].map((x) => ({ x, y: 0, width: 60, height: 40 }));
  expect(placeMessageLabels([speaking(1)], marks, 8, cards.slice(0, 1)).get(1)?.x).toBe(70);
  expect(placeMessageLabels([speaking(1)], marks, 8, cards).get(1)?.x).toBe(130);
});
