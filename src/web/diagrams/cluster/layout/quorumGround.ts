import { max, sum } from 'd3-array';
import type { Point } from '#lib/geometry';
import {
  type CenteredBox,
  distance,
  getConvexHull,
  growBox,
  isInHull,
  isLevel,
  pathCrossesBox,
  toSvgPath,
} from './geometry.ts';

/** The distance between the outline around a quorum and the quorum's servers, in em. */
export const QUORUM_MARGIN = 0.6;

/**
 * Returns the server cards with their bottom edges aligned: each card is extended down to the
 * height of the tallest card in its row. This keeps the outline around a majority from having a
 * slanted edge.
 */
export function levelFeet(cards: readonly CenteredBox[]): readonly CenteredBox[] {
  return cards.map((card) => {
    const { core } = card;
    const row = cards.filter((other) => core && other.core && isLevel(core, other.core));
    const height = max(row, (other) => other.height) ?? card.height;
    return { ...card, y: card.y + (height - card.height) / 2, height };
  });
}

export function getOutline(boxes: readonly CenteredBox[]): readonly Point[] {
  const hull = getConvexHull(boxes);
  return [...hull, ...hull.slice(0, 1)];
}

/**
 * Returns the SVG path of the shape around a majority. This is the convex hull of its servers, bent
 * inwards around any other servers. If bending cannot exclude the others, the shape is the members'
 * boxes joined by lines.
 * @param waist how far the shape narrows between its members, in em
 */
export function getQuorumPath(
  members: readonly CenteredBox[],
  servers: readonly CenteredBox[],
  waist: number,
): string {
  const hull = getConvexHull(levelFeet(members).map((one) => growBox(one, -waist)));
  const others = servers.filter((one) => !members.includes(one));
  const bent = hull.flatMap((end, i) => {
    const start = hull.at(i - 1) as Point;
    const corners = others
      .map((one) => growBox(one, 1.4 * QUORUM_MARGIN))
      .filter((box) => pathCrossesBox([start, end], box))
      .flatMap((box) => getConvexHull([box]).filter((corner) => isInHull(hull, corner)));
    return [start, ...corners.sort((a, b) => distance(start, a) - distance(start, b)), end];
  });
  const x = sum(members, (one) => one.x) / members.length;
  const branches = members.flatMap((one) => [{ x, y: one.y }, one, { x, y: one.y }]);
  const isClear = !others.some((one) => pathCrossesBox(bent, one) || isInHull(hull, one));
  return [isClear ? bent : branches, ...members.map((one) => getOutline([one]))]
    .map((path) => `${toSvgPath(path)}Z`)
    .join('');
}
