import { expect, test } from 'vitest';
import { layoutNodes } from './layoutNodes';
import { getPartitionLine } from './partitionLine';

const servers = [1, 2, 3, 4, 5].map((id) => ({ id }));
const counts = { servers: 5, clients: 0, cardLines: 3 };
const boxes = layoutNodes({ width: 68, height: 29 }, counts, 'presentation').servers;

const cutOff = (side) =>
  servers
    .flatMap((a) => servers.map((b) => ({ from: a.id, to: b.id })))
    .filter(({ from, to }) => side.includes(from) !== side.includes(to));

test('the line runs between the two sides of a partition', () => {
  const [a, b] = getPartitionLine({ servers, cuts: cutOff([1, 2]) }, boxes);
  const sides = boxes.map(({ x, y }) => (b.x - a.x) * (y - a.y) > (b.y - a.y) * (x - a.x));
  expect(sides.map((side) => side === sides[0])).toEqual([true, true, false, false, false]);
});

test('in a narrow ring, the line steps between the two sides', () => {
  const narrow = layoutNodes({ width: 25, height: 35 }, counts, 'presentation').servers;
  const line = getPartitionLine({ servers, cuts: cutOff([1, 2]) }, narrow);
  const isAbove = ({ x, y }) => y < (x < line[1].x ? line[0].y : line[3].y);
  expect(narrow.map(isAbove)).toEqual([true, true, false, false, false]);
});

test.each([
  ['no cuts', []],
  ['one server cut off', cutOff([3])],
  ['sides that interleave', cutOff([1, 3])],
  ['a link that still works one way', cutOff([1, 2]).slice(0, -1)],
])('there is no line for %s', (_, cuts) => {
  expect(getPartitionLine({ servers, cuts }, boxes)).toBeNull();
});
