import type { Point, Size } from '../../../lib/geometry';
import type { LabelOffset } from './labelOffsets';
import { addVectors } from './vectors';

export interface LabelRequest {
  readonly id: number;
  readonly size: Size;
  /** Candidate positions, best first. */
  readonly places: readonly LabelOffset[];
}

/**
 * Returns the centre of each label: its first candidate position that covers no icon, no other
 * label and, if possible, no card. Earlier requests take priority. Labels that do not fit are
 * omitted.
 */
export function placeMessageLabels(
  requests: readonly LabelRequest[],
  marks: ReadonlyMap<number, Point>,
  markSize: number,
  cards: readonly CenteredBox[] = [],
): ReadonlyMap<number, Point> {
  const mark = { width: markSize, height: markSize };
  const taken: CenteredBox[] = [...marks.values()].map((at) => ({ ...at, ...mark }));
  const found = new Map<number, Point>();
  for (const { id, size, places } of requests) {
    const at = marks.get(id) ?? { x: 0, y: 0 };
    const free = places
      .map((place) => ({ ...addVectors(at, getLabelCenter(place, size.width)), ...size }))
      .filter((one) => !taken.some((other) => overlap(one, other)));
    const box = free.find((one) => !cards.some((card) => overlap(one, card))) ?? free[0];
    if (!box) continue;
    taken.push(box);
    found.set(id, box);
  }
  return found;
}

export interface CenteredBox extends Point, Size {}

const ANCHOR_SHIFT = { start: 0.5, middle: 0, end: -0.5 } as const;

/** Relative to the message's icon. */
export const getLabelCenter = ({ x, y, anchor }: LabelOffset, width: number): Point => ({
  x: x + ANCHOR_SHIFT[anchor] * width,
  y,
});

const overlap = (a: CenteredBox, b: CenteredBox): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;
