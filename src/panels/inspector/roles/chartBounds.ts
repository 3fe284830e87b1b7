import { type Box, getBoxAround } from '../../../lib/geometry';
import type { EdgeLabel } from './edgeLabels';
import { STATE_NODE_SIZE, type StatechartLayout } from './statechartLayout';

/** Leaves room for the thickness of a marked line. */
const MARGIN = 3;

/** The part of the layout that is drawn on, so that a small chart leaves room to its neighbours. */
export function getChartBounds(layout: StatechartLayout, labels: readonly EdgeLabel[]): Box {
  const boxes = [
    ...layout.nodes.map((node) => getBoxAround(node, STATE_NODE_SIZE)),
    ...layout.edges.flatMap(({ points }) => points.map((at) => ({ ...at, width: 0, height: 0 }))),
    ...labels.map(({ box }) => box),
  ];
  const x = Math.min(...boxes.map((box) => box.x)) - MARGIN;
  const y = Math.min(...boxes.map((box) => box.y)) - MARGIN;
  const right = Math.max(...boxes.map((box) => box.x + box.width)) + MARGIN;
  const bottom = Math.max(...boxes.map((box) => box.y + box.height)) + MARGIN;
  return { x, y, width: right - x, height: bottom - y };
}
