import { greatest, groups, pairs } from 'd3-array';
import type { StatechartTransition } from '#engine/session/views/statecharts';
import type { Point } from '#lib/geometry';
import type { ChartPlan, Route } from '#protocols/shared/chartPlan';
import { getTextWidth } from '../../../diagrams/textWidth.ts';
import type { PlacedLabel } from './machineLayout.ts';
import { formatMachineEvent } from './statechartLabels.ts';

/** One line of an edge's label, with the transitions that it describes. */
export interface EdgeLabel extends Omit<PlacedLabel, 'isTaken'> {
  readonly transitions: readonly StatechartTransition[];
}

/** The height of one line of an edge's label. All lengths in this file are in em. */
const LINE_HEIGHT = 1.2;
const GAP = { x: 0.5, y: 0.25 };

function findWords({ words }: ChartPlan, { guard, actions, event }: StatechartTransition): string {
  const candidates = [guard, ...actions, event].map((name) => name && words[name]);
  return candidates.find(Boolean) ?? formatMachineEvent(event);
}

/**
 * Places the lines of the label of one statechart edge. Transitions that share the edge are
 * alternatives, and each distinct wording gets its own lines.
 */
export function placeEdgeLabels(
  transitions: readonly StatechartTransition[],
  points: readonly Point[],
  route: Route,
  plan: ChartPlan,
): readonly EdgeLabel[] {
  const [from, to] = greatest(pairs(points), ([a, b]) => Math.hypot(b.x - a.x, b.y - a.y)) as [
    Point,
    Point,
  ];
  const [x, y] = route.labelAt ?? [(from.x + to.x) / 2, (from.y + to.y) / 2];
  const side = route.label ?? (from.y === to.y ? 'astride' : 'left');
  const wraps = route.wraps ?? side === 'astride';
  // What happens when no guard holds comes last.
  const ordered = transitions.toSorted((a, b) => Number(!a.guard) - Number(!b.guard));
  const lines = groups(ordered, (one) => findWords(plan, one)).flatMap(
    ([words, members], i, all) => {
      const isLast = i === all.length - 1;
      const whole = isLast ? `${i > 0 ? 'or ' : ''}${words}` : `${words},`;
      const texts = wraps ? whole.split('\n') : [whole.replaceAll('\n', ' ')];
      return texts.map((text) => ({ text, transitions: members }));
    },
  );

  return lines.map((line, i): EdgeLabel => {
    const width = getTextWidth(line.text);
    const label = { ...line, width, height: LINE_HEIGHT };
    const centredY = y + (i - lines.length / 2) * LINE_HEIGHT;
    if (side === 'left') return { ...label, align: 'end', x: x - GAP.x - width, y: centredY };
    if (side === 'right') return { ...label, align: 'start', x: x + GAP.x, y: centredY };
    const linesAbove = { above: lines.length, astride: Math.ceil(lines.length / 2), below: 0 }[
      side
    ];
    const gap = i < linesAbove ? -GAP.y : GAP.y;
    return {
      ...label,
      align: 'center',
      x: x - width / 2,
      y: y + gap + (i - linesAbove) * LINE_HEIGHT,
    };
  });
}
