import { minIndex, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import type { Point, Size } from '#lib/geometry';
import type { ClusterModel, MessageModel, ServerModel } from '../types.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  containsPoint,
  distance,
  getConvexHull,
  getEdgePoint,
  getPointOnPath,
  pathCrossesBox,
} from './geometry.ts';
import { layoutNodes } from './layoutNodes.ts';
import { layoutScene } from './layoutScene.ts';
import type { PlacedMessage } from './placeMessages.ts';
import { createCardShape, fitCardContent } from './textLayout.ts';

const SANDBOX = { width: 39, height: 24 };
const SLIDE = { width: 65, height: 24 };
const PHONE = { width: 25, height: 35 };
const SIZES = [SANDBOX, { width: 73, height: 29 }, { width: 22, height: 22 }];

const server = (id: number): ServerModel => ({
  id,
  name: `S${id}`,
  accessibleName: `S${id}, up`,
  status: 'up',
  tags: [],
  isLeader: false,
  showsSlot: true,
  violation: null,
  rows: [],
});

const message = ([from, to]: readonly [number, number], i: number): MessageModel => ({
  id: i + 1,
  from,
  to,
  accessibleName: '',
  category: 'prepare',
  state: 'in-flight',
  isMinor: false,
  lines: [[{ text: 'prepare 1.S1', kind: 'strong' }]],
});

function draw(links: readonly (readonly [number, number])[], more: Partial<ClusterModel> = {}) {
  const model: ClusterModel = {
    servers: [1, 2, 3].map(server),
    clients: [{ id: 101, name: 'C1' }],
    messages: links.map(message),
    slotLabel: null,
    cardLines: 3,
    groups: [],
    cuts: [],
    quorums: [],
    chosen: [],
    violation: null,
    ...more,
  };
  const layout = layoutNodes(
    { width: 55, height: 36 },
    { servers: 3, clients: 1, cardLines: 3 },
    'compact',
  );
  const boxOf = (id: number) =>
    (id > 100 ? layout.clients[0] : layout.servers[id - 1]) as CenteredBox;
  return { model, layout, boxOf, scene: layoutScene(model, layout, 'presentation') };
}

const findOverlaps = (boxes: readonly CenteredBox[]) =>
  boxes.filter((a, i) => boxes.slice(0, i).some((b) => centeredBoxesOverlap(a, b)));

test('up to nine servers and thirty clients fit without overlapping', () => {
  for (const size of SIZES)
    for (let servers = 1; servers <= 9; servers++)
      for (const clients of [0, 2, 5, 30]) {
        const layout = layoutNodes(size, { servers, clients, cardLines: 3 }, 'compact');
        const boxes = [...layout.servers, ...layout.clients];
        expect(findOverlaps(boxes)).toEqual([]);
        for (const { x, y, width, height } of boxes) {
          expect(Math.min(x - width / 2, y - height / 2)).toBeGreaterThanOrEqual(0);
          expect(x + width / 2).toBeLessThanOrEqual(layout.bounds.width);
          expect(y + height / 2).toBeLessThanOrEqual(layout.bounds.height);
        }
        expect((layout.clients.at(-1)?.last ?? -1) + 1).toBe(clients);
        if (size !== SIZES[2]) expect(layout.zoom).toBeGreaterThanOrEqual(servers <= 5 ? 1 : 0.85);
      }
});

test('each arrow runs from its sender through its own label to its receiver', () => {
  const { scene, layout, boxOf } = draw([
    [1, 2],
    [1, 3],
    [2, 1],
    [2, 3],
    [3, 3],
    [101, 2],
  ]);
  expect(scene.messages).toHaveLength(6);
  for (const { message, path, label, visibleLines } of scene.messages) {
    expect(visibleLines).toBe(1);
    expect(containsPoint(boxOf(message.from), path[0] as Point, 0.31)).toBe(true);
    expect(containsPoint(boxOf(message.to), path.at(-1) as Point, 0.31)).toBe(true);
    expect(pathCrossesBox(path, label)).toBe(true);
    expect(containsPoint(label, path.at(-1) as Point, 0.9)).toBe(false);
  }
  expect(findOverlaps([...layout.servers, ...scene.messages.map(({ label }) => label)])).toEqual(
    [],
  );
});

test('messages without room for a label keep their arrow', () => {
  const { scene } = draw(Array.from({ length: 100 }, () => [1, 2] as const));
  expect(scene.messages).toHaveLength(100);
  const labelled = scene.messages.filter(({ visibleLines }) => visibleLines > 0);
  expect(labelled.length).toBeGreaterThan(2);
  expect(findOverlaps(labelled.map(({ label }) => label))).toEqual([]);
});

test('a link that is cut in one direction says which', () => {
  const { scene } = draw([], { cuts: [{ from: 3, to: 2 }] });
  expect(scene.links.filter(({ isCut }) => isCut).map(({ ends }) => ends)).toEqual([[2, 3]]);
  expect(scene.notes.map(({ lines }) => lines[0]?.[0]?.text)).toEqual(['× cut S3 to S2']);
});

const STAR = [{ text: '★' }, { text: 'banana' }, { text: 'is chosen' }];

test('the chosen value stays in its place whatever is in flight', () => {
  const more = { chosen: [{ label: STAR, servers: [1, 2] }] };
  const { notes } = draw([], more).scene;
  expect(notes).toHaveLength(1);
  const busy = [1, 2, 3, 101].flatMap((from) => [1, 3].map((to) => [from, to] as const));
  expect(draw(busy, more).scene.notes[0].box).toEqual(notes[0].box);
});

test('the chosen value is nearer to one of its voters than to any other server', () => {
  const gap = (a: CenteredBox, b: CenteredBox) => distance(getEdgePoint(a, b), getEdgePoint(b, a));
  for (const size of [SLIDE, PHONE, SANDBOX])
    for (const [count, voters] of [
      [3, [2, 3]],
      [3, [1, 3]],
      [3, [3]],
      [5, [2, 3, 5]],
      [5, [3, 4, 5]],
    ] as const) {
      const layout = layoutNodes(
        size,
        { servers: count, clients: 0, cardLines: 3 },
        'presentation',
      );
      const servers = layout.servers.map((_, i) => server(i + 1));
      const model = {
        ...draw([]).model,
        servers,
        clients: [],
        chosen: [{ label: STAR, servers: voters }],
      };
      const box = layoutScene(model, layout, 'presentation').notes[0]?.box as CenteredBox;
      expect(findOverlaps([...layout.servers, box])).toEqual([]);
      expect(voters).toContain(minIndex(layout.servers, (card) => gap(card, box)) + 1);
    }
});

test('an arrow bends around a card instead of passing behind it', () => {
  const servers = [3, 14, 45].map((x) => ({ x, y: 12, ...createCardShape(4, 1) }));
  const layout = { zoom: 1, bounds: SLIDE, servers, clients: [], groups: [] };
  const [{ path }] = layoutScene(draw([[1, 3]]).model, layout, 'presentation').messages;
  expect(pathCrossesBox(path, servers[1])).toBe(false);
});

test('faint messages move no other, and keep off its pill', () => {
  const layout = layoutNodes(SLIDE, { servers: 3, clients: 0, cardLines: 3 }, 'presentation');
  const strong = message([2, 1], 20);
  const faint = Array.from(
    { length: 12 },
    (_, i): MessageModel => ({ ...message([1, 2], i), state: 'delivered', isFaint: true }),
  );
  const place = (messages: readonly MessageModel[]) =>
    layoutScene({ ...draw([]).model, clients: [], messages }, layout, 'presentation').messages;
  const [alone] = place([strong]) as [PlacedMessage];
  const placed = place([...faint, strong]);
  expect(placed.at(-1)).toEqual(alone);
  expect(placed.length).toBe(13);
  expect(placed.filter(({ path }) => pathCrossesBox(path, alone.label))).toEqual([alone]);
});

test('on a slide, a pill leaves most of a short arrow visible', () => {
  const layout = layoutNodes(
    { width: 60, height: 22 },
    { servers: 5, clients: 0, cardLines: 3 },
    'presentation',
  );
  const model = { ...draw([[5, 1]]).model, servers: [1, 2, 3, 4, 5].map(server), clients: [] };
  const { path, label } = layoutScene(model, layout, 'presentation').messages[0] as PlacedMessage;
  const hidden = range(100).filter((i) => containsPoint(label, getPointOnPath(path, i / 100)));
  expect(path).toHaveLength(2);
  expect(hidden.length).toBeLessThan(55);
});

test('on a phone, two replies pass between the middle servers of five, straight and apart', () => {
  const layout = layoutNodes(PHONE, { servers: 5, clients: 0, cardLines: 3 }, 'presentation');
  const model = {
    ...draw([]).model,
    servers: [1, 2, 3, 4, 5].map(server),
    clients: [],
    messages: [message([3, 1], 0), message([4, 1], 1)],
  };
  const [left, right] = layoutScene(model, layout, 'presentation').messages as [
    PlacedMessage,
    PlacedMessage,
  ];
  expect([left.path.length, right.path.length]).toEqual([2, 2]);
  expect(distance(left.path[1] as Point, right.path[1] as Point)).toBeGreaterThan(3);
  expect(pathCrossesBox(left.path, right.label) || pathCrossesBox(right.path, left.label)).toBe(
    false,
  );
});

test('five servers keep their text size in the short area above an exercise on a phone', () => {
  const counts = { servers: 5, clients: 0, cardLines: 3 };
  expect(layoutNodes({ width: 25, height: 16 }, counts, 'presentation').zoom).toBe(1);
});

test('five servers with four broadcasts in flight have a label for each, and straight arrows', () => {
  const ids = [1, 2, 3, 4, 5];
  const messages = [1, 2, 4, 5]
    .flatMap((from) => ids.filter((to) => to !== from).map((to) => [from, to] as const))
    .map((link, i) => ({ ...message(link, i), group: `from ${link[0]}` }));
  const layout = layoutNodes(SANDBOX, { servers: 5, clients: 0, cardLines: 3 }, 'compact');
  const model = { ...draw([]).model, servers: ids.map(server), clients: [], messages };
  const placed = layoutScene(model, layout, 'compact').messages;
  const labelled = placed.filter(({ visibleLines }) => visibleLines > 0);
  expect(labelled.map(({ message }) => message.from)).toEqual([1, 2, 4, 5]);
  expect(findOverlaps([...layout.servers, ...labelled.map(({ label }) => label)])).toEqual([]);
  expect(placed.filter(({ path }) => path.length === 2).length).toBeGreaterThan(placed.length / 2);
});

test('on a slide, the arrows of a triangle are straight and mostly visible, in either direction', () => {
  const layout = layoutNodes(SLIDE, { servers: 3, clients: 0, cardLines: 3 }, 'presentation');
  for (const from of [1, 2, 3])
    for (const to of [1, 2, 3].filter((id) => id !== from)) {
      const model = { ...draw([[from, to]]).model, clients: [] };
      const { path, label } = layoutScene(model, layout, 'presentation')
        .messages[0] as PlacedMessage;
      expect(path).toHaveLength(2);
      expect(distance(path[0] as Point, path[1] as Point)).toBeGreaterThan(1.5 * label.width);
    }
});

describe('servers in groups', () => {
  const group = (title: string, members: number[], cardLines: number) => ({
    title,
    members,
    cardLines,
    hasBoxes: cardLines > 2,
  });
  const arrange = (size: Size, leaders: number, acceptors: number, clients = 0) => {
    const range = (start: number, length: number) => Array.from({ length }, (_, i) => start + i);
    // The replica is the last server, so that the groups are not in the order of the servers.
    const groups = [
      group('Replicas', [leaders + acceptors], 1),
      group('Leaders', range(0, leaders), 5),
      group('Acceptors', range(leaders, acceptors), 2),
    ];
    const counts = { servers: leaders + acceptors + 1, clients, cardLines: 4, groups };
    return { groups, layout: layoutNodes(size, counts, 'presentation') };
  };

  test('stand inside their own panel, and nothing overlaps', () => {
    for (const size of [...SIZES, SLIDE, PHONE])
      for (const [leaders, acceptors, clients] of [
        [1, 3, 0],
        [2, 4, 2],
        [3, 5, 30],
      ] as const) {
        const { groups, layout } = arrange(size, leaders, acceptors, clients);
        const titles = layout.groups.map(({ titleBox }) => titleBox);
        expect(findOverlaps([...layout.servers, ...layout.clients, ...titles])).toEqual([]);
        expect(findOverlaps([...layout.groups, ...layout.clients])).toEqual([]);
        for (const [i, { members }] of groups.entries())
          for (const corner of getConvexHull(
            members.map((one) => layout.servers[one] as CenteredBox),
          ))
            expect(containsPoint(layout.groups[i] as CenteredBox, corner)).toBe(true);
      }
  });

  test('are joined by arrows that touch both cards, however little room the label has', () => {
    for (const width of [40, 48, 56, 65]) {
      const { groups, layout } = arrange({ width, height: 24 }, 1, 3);
      const links = [
        [1, 5],
        [5, 1],
        [1, 2],
        [3, 1],
      ] as const;
      for (const link of links) {
        const model = {
          ...draw([]).model,
          servers: [1, 2, 3, 4, 5].map(server),
          clients: [],
          groups,
          messages: [message(link, 0)],
        };
        const { path } = layoutScene(model, layout, 'presentation').messages[0] as PlacedMessage;
        for (const [i, end] of [path[0], path.at(-1)].entries())
          expect(
            containsPoint(
              layout.servers[(link[i] as number) - 1] as CenteredBox,
              end as Point,
              0.4,
            ),
          ).toBe(true);
      }
    }
  });

  test('form columns on a slide and rows on a phone, with text of full size', () => {
    const [slide, phone] = [arrange(SLIDE, 2, 3).layout, arrange(PHONE, 2, 3).layout];
    expect(new Set(slide.groups.map(({ x }) => x)).size).toBe(3);
    expect(new Set(phone.groups.map(({ x }) => x)).size).toBe(1);
    expect(Math.min(slide.zoom, phone.zoom)).toBeGreaterThanOrEqual(1);
    expect(slide.servers.map(({ lines }) => lines)).toEqual([5, 5, 2, 2, 2, 1]);
  });
});

test('a box keeps its title longest, and its tally then moves to the heading', () => {
  const rows: ServerModel['rows'] = [
    { priority: 3, box: 'scout', parts: [{ text: 'scout' }] },
    { priority: 2, box: 'scout', parts: [{ text: '●○', kind: 'dots' }] },
  ];
  const fitted = (lines: number) =>
    fitCardContent({ ...server(1), rows }, null, createCardShape(13, lines));
  expect(fitted(2.5)).toMatchObject({ rows, tally: null });
  expect(fitted(2)).toMatchObject({ rows: [rows[0]], tally: rows[1] });
  expect(fitted(1).rows).toEqual([{ priority: 3, parts: [{ text: 'scout' }] }]);
});

test('text grows with the panel', () => {
  const zooms = [1, 1.6, 2.1].map((factor) => {
    const size = { width: SANDBOX.width * factor, height: SANDBOX.height * factor };
    return layoutNodes(size, { servers: 3, clients: 1, cardLines: 3 }, 'compact').zoom;
  });
  expect(zooms[1]).toBeGreaterThan(1.2);
  expect(zooms[2]).toBeGreaterThan(1.55);
});

test('a tally without a line of its own moves to the heading', () => {
  const parts = [{ text: '●○○', kind: 'dots' }, { text: 'needs 1 more' }] as const;
  const rows = [
    { priority: 2, parts: [{ text: 'accepted' }] },
    { priority: 1, parts },
  ];
  const fitted = (width: number, lines: number) =>
    fitCardContent({ ...server(1), rows }, null, createCardShape(width, lines)).tally?.parts;
  expect([fitted(13.4, 2), fitted(13.4, 1), fitted(9, 1)]).toEqual([undefined, parts, [parts[0]]]);
  const narrow = fitCardContent({ ...server(1), rows }, null, createCardShape(9, 2));
  expect(narrow.rows[1]?.parts).toEqual([parts[1]]);
});

test('a small card keeps the value and drops the rest', () => {
  const value = { text: 'apple', kind: 'value' } as const;
  const rows: ServerModel['rows'] = [
    { priority: 1, parts: [{ text: 'promised', kind: 'term' }, { text: '1.S1' }] },
    {
      priority: 2,
      parts: [{ text: 'accepted', kind: 'term' }, { text: '32.S4', kind: 'strong' }, value],
    },
  ];
  const fitted = (width: number, lines: number) =>
    fitCardContent({ ...server(1), rows }, 'slot 1', createCardShape(width, lines));
  expect(fitted(13.2, 3).rows).toEqual(rows);
  expect(fitted(7.4, 1).rows.map(({ parts }) => parts)).toEqual([[value]]);
});

test.each([
  [{ hasTimedOut: true }, 'timeout'],
  [{ hasTimedOut: true, tags: ['leads'] }, 'timeout, leads'],
  [{ hasTimedOut: true, intent: [{ text: 'wants x' }] }, 'timeout, wants x'],
  [{ tags: ['deaf'], intent: [{ text: 'wants x' }] }, 'deaf, wants x'],
])('a heading with %j separates its phrases: %s', (state, heading) => {
  const card = createCardShape(15, 3);
  const { timerLabel, tags, intent } = fitCardContent({ ...server(1), ...state }, null, card);
  const words = [timerLabel ?? [], tags, intent?.map(({ text }) => text) ?? []].flat();
  expect(words.join(' ')).toBe(heading);
});
