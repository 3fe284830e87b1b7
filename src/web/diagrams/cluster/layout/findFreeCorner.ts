import { getTextWidth } from '../../textWidth.ts';
import { type CenteredBox, centeredBoxesOverlap, fitBox, pathCrossesBox } from './geometry.ts';
import type { Scene } from './layoutScene.ts';
import type { NodeLayout } from './nodeLayout.ts';

/**
 * The positions to try for a line of text, as fractions of the diagram's width and height. The top
 * corners come first, because a ring of servers leaves them free.
 */
const PLACES = [
  { x: 1, y: 0 },
  { x: 0, y: 0 },
  { x: 1, y: 1 },
  { x: 0, y: 1 },
  { x: 0.5, y: 1 },
];
const LINE_HEIGHT = 1.5;
const EDGE_GAP = 0.5;
const CLEARANCE = 0.2;

/**
 * Returns a box at the diagram's edge in which a line of text would cover nothing, or undefined if
 * there is none. The box is sized for text that does not scale with the diagram's zoom.
 */
export function findFreeCorner(
  text: string,
  { bounds, zoom, groups }: NodeLayout,
  scene: Scene,
): CenteredBox | undefined {
  const size = { width: getTextWidth(text) / zoom, height: LINE_HEIGHT / zoom };
  const taken = [
    ...scene.servers,
    ...groups.map(({ titleBox }) => titleBox),
    ...[...scene.clients, ...scene.notes, ...scene.discTexts].map(({ box }) => box),
    ...scene.messages.map(({ label }) => label),
  ];
  const paths = [...scene.messages.map(({ path }) => path), scene.partition?.line ?? []];
  const isFree = (box: CenteredBox): boolean =>
    !taken.some((other) => centeredBoxesOverlap(box, other, CLEARANCE)) &&
    !paths.some((path) => pathCrossesBox(path, box));
  return PLACES.map(({ x, y }) => ({ x: x * bounds.width, y: y * bounds.height }))
    .map((point) => fitBox(point, size, bounds, EDGE_GAP))
    .find(isFree);
}
