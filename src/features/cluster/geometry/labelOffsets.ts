import type { Bounds, Point, Size } from '../../../lib/geometry';
import type { ClusterLayout } from './clusterLayout';
import { type Curve, getPointOnCurve } from './curve';

/** A label's position relative to the centre of its message's icon. Constant along the route. */
export interface LabelOffset extends Point {
  readonly anchor: 'start' | 'middle' | 'end';
}

const GAP = 4;
const SAMPLES = [0, 0.2, 0.4, 0.6, 0.8, 1];
/** Messages that travel nearly horizontally have their label above or below. */
const SIDEWAYS = 0.35;

/**
 * Candidate label positions, best first. Prefers the side away from oncoming messages, unless the
 * label would cover a card there. The opposite side comes second.
 */
export function getLabelOffsets(
  layout: ClusterLayout,
  curve: Curve,
  markSize: number,
  text: Size,
): readonly LabelOffset[] {
  const offsets = getCandidateOffsets(curve.normal, markSize / 2 + GAP, text.height);
  const costs = offsets.map((offset) => getObscuredArea(layout, curve, boxOf(offset, text)));
  const best = offsets[costs.indexOf(Math.min(...costs))] as LabelOffset;
  const across = getOppositeOffset(best);
  return [best, across, ...offsets.filter(({ x, y }) => !isAt(best, x, y) && !isAt(across, x, y))];
}

const OPPOSITE_ANCHOR = { start: 'end', middle: 'middle', end: 'start' } as const;

const getOppositeOffset = ({ x, y, anchor }: LabelOffset): LabelOffset => ({
  x: -x,
  y: -y,
  anchor: OPPOSITE_ANCHOR[anchor],
});

const isAt = (offset: Point, x: number, y: number): boolean => offset.x === x && offset.y === y;

function getCandidateOffsets(
  side: Point,
  distance: number,
  height: number,
): readonly LabelOffset[] {
  const right: LabelOffset = { x: distance, y: 0, anchor: 'start' };
  const left: LabelOffset = { x: -distance, y: 0, anchor: 'end' };
  const below: LabelOffset = { x: 0, y: distance + height / 2, anchor: 'middle' };
  const above: LabelOffset = { x: 0, y: -distance - height / 2, anchor: 'middle' };
  const across = side.x >= 0 ? [right, left] : [left, right];
  const along = side.y >= 0 ? [below, above] : [above, below];
  const [first, second] = Math.abs(side.x) < SIDEWAYS ? [along, across] : [across, along];
  return [first[0], second[0], first[1], second[1]] as LabelOffset[];
}

function boxOf({ x, y, anchor }: LabelOffset, { width, height }: Size): Bounds {
  const left = anchor === 'start' ? x : anchor === 'end' ? x - width : x - width / 2;
  return { left, right: left + width, top: y - height / 2, bottom: y + height / 2 };
}

/**
 * The label area that covers cards or falls outside the canvas, summed over samples along the
 * curve.
 */
function getObscuredArea(
  { centers, card, canvas }: ClusterLayout,
  curve: Curve,
  text: Bounds,
): number {
  const cards = centers.map(({ x, y }) => ({
    left: x - card.width / 2,
    right: x + card.width / 2,
    top: y - card.height / 2,
    bottom: y + card.height / 2,
  }));
  const area = (text.right - text.left) * (text.bottom - text.top);
  let hidden = 0;
  for (const t of SAMPLES) {
    const { x, y } = getPointOnCurve(curve, t);
    const box = {
      left: text.left + x,
      right: text.right + x,
      top: text.top + y,
      bottom: text.bottom + y,
    };
    for (const other of cards) hidden += overlap(box, other);
    hidden += area - overlap(box, { left: 0, top: 0, right: canvas.width, bottom: canvas.height });
  }
  return hidden;
}

function overlap(a: Bounds, b: Bounds): number {
  const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const height = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return width > 0 && height > 0 ? width * height : 0;
}
