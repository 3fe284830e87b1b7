import type { Point } from '../../../lib/geometry';
import type { ClusterLayout } from './clusterLayout';
import { formatSvgPoint } from './curve';
import { findSideBoundaries } from './partitionSides';
import { getCanvasExitPoint, interpolatePoints, subtractVectors, vectorLength } from './vectors';

/** SVG paths that separate the sides of a partition, running through the gaps in the ring. */
export function getPartitionWallPaths(layout: ClusterLayout): readonly string[] {
  const { sides, hub, canvas } = layout;
  if (!sides) return [];
  const gaps = findSideBoundaries(layout.ringOrder, sides).map((place) => gapAfter(layout, place));
  const outer = (gap: Point) => getCanvasExitPoint(hub, gap, canvas);
  const [one, other] = gaps;
  if (gaps.length !== 2 || !one || !other)
    return gaps.map((gap) => `M${formatSvgPoint(hub)}L${formatSvgPoint(outer(gap))}`);
  if (vectorLength(subtractVectors(one, other)) < 1)
    return [
      `M${formatSvgPoint({ x: hub.x, y: 0 })}L${formatSvgPoint({ x: hub.x, y: canvas.height })}`,
    ];
  return [
    `M${formatSvgPoint(outer(one))}L${formatSvgPoint(one)}Q${formatSvgPoint(hub)} ${formatSvgPoint(other)}L${formatSvgPoint(outer(other))}`,
  ];
}

function gapAfter({ ringOrder, centers, hub }: ClusterLayout, place: number): Point {
  const middleOf = (seat: number) => centers[(ringOrder[seat % ringOrder.length] ?? 0) - 1] ?? hub;
  return interpolatePoints(middleOf(place), middleOf(place + 1), 0.5);
}
