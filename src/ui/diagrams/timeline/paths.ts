import { getLoopHeight, type LaneLayout } from './geometry';
import type { ToPixels } from './LabelText';
import type { PlacedArrow } from './placement';

const HEAD_LENGTH = 0.8;
const HEAD_HALF_WIDTH = 0.3;

export const getCrossPath = (x: number, y: number, r: number): string =>
  `M${x} ${y}m${-r} ${-r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`;

/** The line of an arrow and its tip: a head, or a cross if the message was dropped. */
export function getArrowPaths(placed: PlacedArrow, lanes: LaneLayout, px: ToPixels) {
  const { x1, y1, x2, y2, arrow } = placed;
  const point = (x: number, y: number) => `${px(x)} ${px(y)}`;
  const isLoop = y1 === y2;
  const loopY = y1 - (getLoopHeight(lanes) * 4) / 3;
  const angle = isLoop ? Math.PI / 3 : Math.atan2(y2 - y1, x2 - x1);
  const [dx, dy] = [Math.cos(angle), Math.sin(angle)];
  const isDropped = arrow.status === 'dropped';
  // The line stops inside the head, which keeps the tip sharp.
  const inset = isDropped ? 0 : HEAD_LENGTH * 0.8;
  const end = point(x2 - dx * inset, y2 - dy * inset);
  const bend = Math.min(1, (x2 - x1) / 3);
  const line = isLoop
    ? `M${point(x1, y1)}C${point(x1 + bend, loopY)} ${point(x2 - bend, loopY)} ${end}`
    : `M${point(x1, y1)}L${end}`;
  if (isDropped) return { line, tip: getCrossPath(px(x2), px(y2), px(0.32)) };
  const corner = (side: number) =>
    point(x2 - dx * HEAD_LENGTH - dy * side, y2 - dy * HEAD_LENGTH + dx * side);
  return { line, tip: `M${point(x2, y2)}L${corner(HEAD_HALF_WIDTH)}L${corner(-HEAD_HALF_WIDTH)}Z` };
}
