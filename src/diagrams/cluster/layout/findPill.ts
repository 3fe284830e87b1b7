/* The search for the place of one message's pill. Costs are those of lanes.ts. */

import type { Point, Size } from '../../../lib/geometry';
import type { MessageModel } from '../types';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  containsPoint,
  distance,
  fitBox,
  getDirection,
  getPathLength,
  getPointOnPath,
  growBox,
  movePoint,
  type Path,
  pathCrossesBox,
} from './geometry';
import {
  type Arrow,
  type Drawing,
  getHeadBox,
  getObstacleCost,
  listArrowLanes,
} from './routeArrows';
import { getLabelSize } from './textLayout';

interface PillForm {
  /** The lines that have room. The others show on hover or focus. */
  readonly visibleLines: number;
  /** Its lines stand side by side. */
  readonly isInline: boolean;
  readonly size: Size;
  readonly cost: number;
}

interface PillPlace {
  readonly label: CenteredBox;
  /** The pill's position along the path, from 0 to 1. */
  readonly rest: number;
  readonly cost: number;
}

export interface Pill extends PillForm, PillPlace {
  /** The lane that its arrow has to take. */
  readonly path: Path;
}

/** Positions along an arrow, best first. */
export const POSITIONS = [0.5, 0.44, 0.56, 0.37, 0.63, 0.3, 0.7, 0.2, 0.8];
/** From the arrow to the pill's middle, as a share of the distance at which they just touch. */
const OFFSETS = [
  { share: 0, cost: 0 },
  { share: 0.3, cost: 1 },
  { share: 0.55, cost: 2.5 },
  { share: 1, cost: 5 },
].flatMap(({ share, cost }) => [...new Set([share, -share])].map((one) => ({ share: one, cost })));
/** Where its arrow is too short, a pill may stand this far from it. */
const DETACHED = [0, 1, -1].flatMap((x) =>
  [1, -1].flatMap((y) => [0.5, 1.2, 2].map((gap) => ({ x, y, gap }))),
);
const GAP = 0.25;
/** Leaves room for the dot between an arrow and a pill beside it. */
const BESIDE_GAP = 0.45;
const MAX_INLINE_WIDTH = 17;
/** An arrow should show this much of itself beside its pill. */
const VISIBLE_LENGTH = 6;
const COST = {
  offCenter: 6,
  stacked: 1.5,
  shortened: 45,
  shortenedContext: 1,
  detached: 7,
  overArrow: 9,
  overFaintArrow: 4,
  overEdge: 0.5,
  hiddenLength: 0.45,
} as const;

function listForms({ lines, state, isFaint }: MessageModel): readonly PillForm[] {
  const whole = { visibleLines: lines.length, isInline: false, size: getLabelSize(lines), cost: 0 };
  if (lines.length === 1) return [whole];
  const short = {
    ...whole,
    visibleLines: 1,
    size: getLabelSize(lines.slice(0, 1)),
    cost: isFaint && state === 'delivered' ? COST.shortenedContext : COST.shortened,
  };
  const inline = { ...whole, isInline: true, size: getLabelSize([lines.flat()]) };
  // Only a message's fate joins its name. What it reports would read as part of that name.
  const hasOnlyFate = lines.length === 2 && (state === 'dropped' || state === 'held');
  return hasOnlyFate && inline.size.width <= MAX_INLINE_WIDTH
    ? [inline, { ...whole, cost: COST.stacked }, short]
    : [whole, short];
}

/** The cheapest pill that covers no node, text or arrowhead. Null if each costs `maxCost` or more. */
export function findPill(arrow: Arrow, drawing: Drawing, maxCost: number): Pill | null {
  const others = drawing.arrows.filter((other) => other !== arrow);
  const taken = [...drawing.nodes, ...drawing.labels].map((box) => growBox(box, GAP));
  taken.push(...others.map(getHeadBox));

  function getCoverCost(label: CenteredBox): number {
    let cost = drawing.edges.some((edge) => pathCrossesBox(edge, label)) ? COST.overEdge : 0;
    const surroundings = growBox(label, GAP);
    let arrowCost = 0;
    for (const { message, path } of others) {
      if (message.isMinor || !pathCrossesBox(path, surroundings)) continue;
      // In a crowd every place covers some arrows, and each further one matters little.
      arrowCost = Math.max(arrowCost, message.isFaint ? COST.overFaintArrow : COST.overArrow);
      cost += COST.overEdge;
    }
    return cost + arrowCost;
  }

  let best: Pill | null = null;
  let limit = maxCost;
  for (const form of listForms(arrow.message))
    for (const { path, cost: detour } of listArrowLanes(arrow, drawing)) {
      if (form.cost + detour >= limit) break;
      const laneCost = form.cost + detour + getObstacleCost(arrow, path, drawing);
      if (laneCost >= limit) continue;
      const head = getHeadBox({ path, isBlocked: arrow.isBlocked });
      for (const place of listPlaces(path, form.size, drawing.bounds)) {
        if (laneCost + place.cost >= limit) continue;
        const isCovered = (box: CenteredBox): boolean => centeredBoxesOverlap(place.label, box);
        const hidesEnd = isCovered(head) || containsPoint(place.label, path[0] as Point, GAP);
        if (hidesEnd || taken.some(isCovered)) continue;
        const cost = laneCost + place.cost + getCoverCost(place.label);
        if (cost >= limit) continue;
        best = { ...form, ...place, path, cost };
        limit = cost;
      }
    }
  return best;
}

function* listPlaces(path: Path, size: Size, bounds: Size): Generator<PillPlace> {
  function place(center: Point, rest: number, cost: number): PillPlace {
    const label = fitBox(center, size, bounds, GAP);
    return { label, rest, cost: cost + 2 * distance(center, label) };
  }
  const length = getPathLength(path);
  for (const rest of POSITIONS) {
    const point = getPointOnPath(path, rest);
    const { x: dx, y: dy } = getDirection(point, getPointOnPath(path, rest + 0.01));
    const reach = (Math.abs(dy) * size.width + Math.abs(dx) * size.height) / 2;
    const hidden = Math.min(size.width / Math.abs(dx), size.height / Math.abs(dy));
    const hidingCost = COST.hiddenLength * Math.max(0, VISIBLE_LENGTH - (length - hidden)) ** 2;
    for (const { share, cost } of OFFSETS) {
      const isBeside = Math.abs(share) === 1;
      // A pill slides along its own length, so that the arrow still passes through it.
      const center = isBeside
        ? movePoint(point, { x: -dy, y: dx }, share * (reach + BESIDE_GAP))
        : { x: point.x + (share * size.width) / 2, y: point.y };
      yield place(
        center,
        rest,
        cost + COST.offCenter * Math.abs(rest - 0.5) + (isBeside ? 0 : hidingCost),
      );
    }
  }
  const middle = getPointOnPath(path, 0.5);
  for (const { x, y, gap } of DETACHED) {
    const center = {
      x: middle.x + x * (size.width / 2 - 1),
      y: middle.y + y * (size.height / 2 + gap),
    };
    yield place(center, 0.5, COST.detached + 2 * gap);
  }
}
