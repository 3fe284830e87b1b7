import { readFileSync } from 'node:fs';
import { cross, pairs, range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { getReachableTransitions, getStatecharts } from '#engine/session/views/statecharts';
import { boxesOverlap } from '#lib/geometry';
import { getChartPlan } from '#protocols/registry/chartPlans';
import { getDistanceFromPill } from './edgeGeometry.ts';
import { DISC_CAPACITY, fitStatechart, getDiscRoom, layoutStatechart } from './statechartLayout.ts';

const CHARTS = (['basic', 'multi', 'pmmc'] as const).flatMap(getStatecharts);
const SETTINGS = cross(
  [1, 2, 3],
  ['wait', 'retry', 'backoff', 'pre-vote'],
  ['once', 'until-answered'],
);
/** A panel has this many em at 12 px. */
const PANEL_WIDTH = 27.3;
const DOT = 0.1;

/** The different machines that the editions and policies make of one chart. */
function listMachines(chart) {
  const machines = new Map();
  for (const [edition, preemption, announce] of SETTINGS) {
    const used = getReachableTransitions(chart, { edition, preemption, announce });
    const states = [...new Set([chart.initial, ...[...used].map(({ to }) => to)])];
    machines.set([...used].map(({ id }) => id).join(), { chart, used, states });
  }
  return [...machines.values()];
}

/** Covers a line with thin boxes: one for a level or upright stretch, and many for a slanted one. */
const cover = (points) =>
  pairs(points).flatMap(([a, b]) => {
    const dx = b.x - a.x;
    const dy = b.y - a.y;
    const count = 1 + Math.floor(Math.min(Math.abs(dx), Math.abs(dy)) / DOT);
    return range(count).map((i) => ({
      x: a.x + (i * dx + Math.min(0, dx)) / count - DOT / 2,
      y: a.y + (i * dy + Math.min(0, dy)) / count - DOT / 2,
      width: Math.abs(dx) / count + DOT,
      height: Math.abs(dy) / count + DOT,
    }));
  });

const getBorder = ({ x, y, width, height }) =>
  cover([
    { x, y },
    { x: x + width, y },
    { x: x + width, y: y + height },
    { x, y: y + height },
    { x, y },
  ]);

const touch = (some, others) => some.some((a) => others.some((b) => boxesOverlap(a, b, -0.01)));

/** Reads the states at an edge's end from the drawing alone. */
function findStatesAt(point, { states, frame }) {
  const isOnFrame = frame && touch(cover([point, point]), getBorder(frame));
  const isThere = (state) =>
    isOnFrame ? boxesOverlap(state, frame) : Math.abs(getDistanceFromPill(point, state)) < 0.4;
  return states.filter(isThere).map(({ name }) => name);
}

function findCollisions(layout, { used }) {
  const { states, edges, frame, entry } = layout;
  const drawn = edges.flatMap(({ transitions }) => transitions);
  const spareLoops = states
    .filter(({ name }) => [...used].some((one) => one.from === name && !drawn.includes(one)))
    .map(({ name, spareLoop }) => ({ id: `loop of ${name}`, points: spareLoop }));
  const lines = [...edges, ...spareLoops, { id: 'entry', points: entry }].map(({ id, points }) => ({
    id,
    boxes: cover(points),
    mayTouch: [
      'frame',
      ...[points[0], points.at(-1)].flatMap((end) => findStatesAt(end, { states })),
    ],
  }));
  const parts = [
    ...lines,
    ...states.map((state) => ({ id: state.name, boxes: [state] })),
    ...states.map((one) => ({
      id: `discs of ${one.name}`,
      boxes: [getDiscRoom(one, DISC_CAPACITY)],
    })),
    ...edges.map(({ id, labels }) => ({ id: `label of ${id}`, boxes: labels })),
    { id: 'frame', boxes: frame ? getBorder(frame) : [] },
  ];
  return parts.flatMap((a, i) =>
    parts
      .slice(i + 1)
      .filter((b) => !a.mayTouch?.includes(b.id) && touch(a.boxes, b.boxes))
      .map((b) => `${a.id} touches ${b.id}`),
  );
}

describe.each(CHARTS)('the chart of $protocol, $role', (chart) => {
  test.each(['across', 'down'])('%s: draws every change of state, and no other', (direction) => {
    for (const machine of listMachines(chart)) {
      const layout = layoutStatechart(machine, direction);
      for (const { points, transitions } of layout.edges) {
        const moves = cross(findStatesAt(points[0], layout), findStatesAt(points.at(-1), layout));
        expect(new Set(moves.map(String))).toEqual(
          new Set(transitions.map(({ from, to }) => `${from},${to}`)),
        );
      }
      const labelled = layout.edges.flatMap(({ labels }) =>
        labels.flatMap((one) => one.transitions),
      );
      const listChanges = (all) =>
        new Set(all.filter(({ from, to }) => from !== to).map(({ id }) => id));
      expect(listChanges(labelled)).toEqual(listChanges([...machine.used]));
      if (direction === 'down') expect(layout.width).toBeLessThan(PANEL_WIDTH);
    }
  });

  test.each(['across', 'down'])('%s: no edges cross, and nothing overlaps', (direction) => {
    const collisions = listMachines(chart).flatMap((machine) =>
      findCollisions(layoutStatechart(machine, direction), machine),
    );
    expect([...new Set(collisions)]).toEqual([]);
  });

  test('grows into a tall panel, and still nothing overlaps', { tags: ['slow'] }, () => {
    const room = { width: PANEL_WIDTH, height: 40 };
    for (const machine of listMachines(chart)) {
      const { chart: grown, zoom } = fitStatechart(machine, 'down', room);
      expect(grown.height * zoom).toBeGreaterThan(layoutStatechart(machine, 'down').height);
      expect(grown.height * zoom).toBeLessThanOrEqual(room.height);
      expect(findCollisions(grown, machine)).toEqual([]);
    }
  });

  test('names the file that has its states, and words only what the machine has', () => {
    const { source, words, loops = {} } = getChartPlan(chart.protocol, chart.role);
    expect(readFileSync(source, 'utf8')).toMatch(RegExp(`(initial|label): '${chart.initial}'`));
    const names = chart.transitions.flatMap(({ guard, actions, event }) => [
      guard,
      ...actions,
      event,
    ]);
    expect(names).toEqual(
      expect.arrayContaining([...Object.keys(words), ...Object.values(loops).flat()]),
    );
  });
});
