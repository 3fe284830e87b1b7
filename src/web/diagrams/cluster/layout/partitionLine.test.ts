import { cross, range } from 'd3-array';
import { expect, test } from 'vitest';
import { isInHull, pathCrossesBox } from './geometry.ts';
import { layoutNodes } from './layoutNodes.ts';
import { getPartition } from './partitionLine.ts';

const servers = [1, 2, 3, 4, 5].map((id) => ({ id }));
const clients = [
  { id: 101, home: 0 },
  { id: 102, home: 4 },
];
const counts = { servers: 5, clients: 0, cardLines: 3 };
const layout = layoutNodes({ width: 68, height: 29 }, counts, 'presentation');

const cutOff = (side) =>
  servers
    .flatMap((a) => servers.map((b) => ({ from: a.id, to: b.id })))
    .filter(({ from, to }) => side.includes(from) !== side.includes(to));

const narrow = layoutNodes({ width: 25, height: 35 }, counts, 'presentation');
const discs = layoutNodes(
  { width: 55, height: 38 },
  { ...counts, clients: 2, homes: [0, 4] },
  'compact',
);

test.each([
  ['a wide ring', layout, [1, 2]],
  ['a narrow ring', narrow, [1, 2]],
  ['a ring of discs', discs, [1]],
  ['a ring of discs', discs, [4, 5]],
])('in %s, the line runs between the sides, and the smaller has the ground', (_, nodes, side) => {
  const { line, ground } = getPartition({ servers, clients, cuts: cutOff(side) }, nodes);
  expect(nodes.servers.flatMap((box, i) => (isInHull(ground, box) ? i + 1 : []))).toEqual(side);
  expect(nodes.servers.filter((box) => pathCrossesBox(line, box))).toEqual([]);
});

test.each([[[1]], [[1, 2]]])(
  'on a slide of any size, a line cuts off servers %j of five',
  (side) => {
    const wrong = cross(range(26, 84, 7), range(21, 37, 3)).filter(([width, height]) => {
      const nodes = layoutNodes({ width, height }, counts, 'presentation');
      const partition = getPartition({ servers, clients: [], cuts: cutOff(side) }, nodes);
      return nodes.servers.some(
        (box, i) =>
          !partition ||
          pathCrossesBox(partition.line, box) ||
          isInHull(partition.ground, box) !== side.includes(i + 1),
      );
    });
    expect(wrong).toEqual([]);
  },
);

test('padding leaves the line straight in a laptop’s window', () => {
  const nodes = layoutNodes({ width: 64, height: 28 }, counts, 'presentation');
  expect(getPartition({ servers, clients: [], cuts: cutOff([1, 2]) }, nodes).line).toHaveLength(2);
});

test('whichever server is cut off, each client stays with its own', () => {
  for (const alone of [0, 1, 2, 3, 4]) {
    const homes = [alone, (alone + 4) % 5];
    const nodes = layoutNodes(
      { width: 55, height: 38 },
      { ...counts, clients: 2, homes },
      'compact',
    );
    const seated = clients.map((client, i) => ({ ...client, home: homes[i] }));
    const { ground } = getPartition({ servers, clients: seated, cuts: cutOff([alone + 1]) }, nodes);
    expect(
      nodes.clients.map((box) => isInHull(ground, box)),
      `${alone}`,
    ).toEqual([true, false]);
  }
});

test.each([
  ['no cuts', []],
  ['sides that interleave', cutOff([1, 3])],
  ['a link that still works one way', cutOff([1, 2]).slice(0, -1)],
])('there is no line for %s', (_, cuts) => {
  expect(getPartition({ servers, clients, cuts }, layout)).toBeNull();
});
