import { cross } from 'd3-array';
import { describe, expect, test } from 'vitest';
import {
  getReachableTransitions,
  getStatecharts,
  type Statechart,
} from '../../../session/views/statecharts';
import { placeEdgeLabels } from './edgeLabels';
import { placeLoopLabels } from './loopLabels';
import { layoutStatechart, STATE_NODE_SIZE } from './statechartLayout';

const known = (['basic', 'multi', 'pmmc'] as const).flatMap(getStatecharts);
const [learner] = getStatecharts('basic').slice(2) as [Statechart];

const strange: Statechart = {
  ...learner,
  states: [...learner.states, 'puzzled', 'bored', 'asleep'],
  transitions: [
    ...learner.transitions,
    { id: 'x', from: 'puzzled', to: 'asleep', event: 'TIRED', guard: null, meta: {}, actions: [] },
  ],
};

describe.each([
  ...known.map((chart) => [`${chart.protocol}, ${chart.role}`, chart] as const),
  ['a stranger', strange] as const,
])('the statechart of %s', (_name, chart) => {
  const layout = layoutStatechart(
    {
      chart,
      states: chart.states,
      used: new Set(chart.transitions),
    },
    'narrow',
  );
  const { nodes, edges, width, height } = layout;

  test('shows every state within bounds and without overlap', () => {
    expect(nodes.map(({ state }) => state)).toEqual(chart.states);
    for (const a of nodes) {
      expect(a.x - STATE_NODE_SIZE.width / 2).toBeGreaterThanOrEqual(0);
      expect(a.x + STATE_NODE_SIZE.width / 2).toBeLessThanOrEqual(width);
      expect(a.y + STATE_NODE_SIZE.height / 2).toBeLessThanOrEqual(height);
      for (const b of nodes) {
        const apart =
          Math.abs(a.x - b.x) >= STATE_NODE_SIZE.width ||
          Math.abs(a.y - b.y) >= STATE_NODE_SIZE.height;
        expect(a === b || apart).toBe(true);
      }
    }
  });

  test('shows every transition once', () => {
    const shown = edges.flatMap(({ transitions }) => transitions);
    expect(new Set(shown)).toEqual(new Set(chart.transitions));
    expect(shown).toHaveLength(chart.transitions.length);
  });

  test.each(['wait', 'retry', 'backoff', 'pre-vote'] as const)(
    'has and labels just the arrows in use under the policy %s, in bounds and clear of states and labels',
    (preemption) => {
      for (const [edition, shape] of cross([1, 2, 3], ['narrow', 'low'])) {
        const used = getReachableTransitions(chart, { preemption, edition });
        const reached = [...new Set([chart.initial, ...[...used].map(({ to }) => to)])];
        const layout = layoutStatechart({ chart, states: reached, used }, shape);
        const { nodes, width, height } = layout;
        expect(new Set(layout.edges.flatMap(({ transitions }) => transitions))).toEqual(used);
        const labels = [...placeEdgeLabels(layout), ...placeLoopLabels(layout, [])];
        expect(new Set(labels.map(({ edge }) => edge.id))).toEqual(
          new Set([...used].map(({ from, to }) => `${from} ${to}`)),
        );
        const states = nodes.map(({ x, y }) => ({
          x: x - STATE_NODE_SIZE.width / 2,
          y: y - STATE_NODE_SIZE.height / 2,
          ...STATE_NODE_SIZE,
        }));
        for (const { edge, box: a } of labels) {
          const margins = [a.x, a.y, width - a.x - a.width, height - a.y - a.height];
          expect(Math.min(...margins), edge.id).toBeGreaterThanOrEqual(0);
          const hit = [...states, ...labels.map(({ box }) => box)].filter(
            (b) =>
              a.x < b.x + b.width &&
              b.x < a.x + a.width &&
              a.y < b.y + b.height &&
              b.y < a.y + a.height,
          );
          expect(hit, edge.id).toEqual([a]);
        }
      }
    },
  );

  test('ends every arrow at the border of its state', () => {
    for (const { to, tip } of edges) {
      const node = nodes.find(({ state }) => state === to);
      const dx = Math.abs(tip.x - (node?.x ?? 0)) - STATE_NODE_SIZE.width / 2;
      const dy = Math.abs(tip.y - (node?.y ?? 0)) - STATE_NODE_SIZE.height / 2;
      expect(Math.max(dx, dy)).toBeCloseTo(0, 0);
    }
  });
});
