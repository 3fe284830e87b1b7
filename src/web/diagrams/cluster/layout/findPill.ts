/*
 * Searches for the best position of one message's label (its "pill") in the cluster diagram. The
 * penalties use the same scale as those in routes.ts.
 */

import { pairs } from 'd3-array';
import type { Point, Size } from '#lib/geometry';
import type { MessageModel, TextLine, TextPart } from '../types.ts';
import { type Arrow, type Drawing, getHeadBox, type Pill, type PillForm } from './drawing.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  containsPoint,
  distance,
  findCrossing,
  fitBox,
  getDirection,
  getPathLength,
  getPointOnPath,
  growBox,
  isLevel,
  movePoint,
  type Path,
  pathCrossesBox,
} from './geometry.ts';
import { getObstacleCost, listArrowRoutes } from './routeArrows.ts';
import { getLabelSize, getNoteSize, wrapLine } from './textLayout.ts';

/** The positions to try for a label, as fractions of its arrow's length, best first. */
export const POSITIONS = [0.5, 0.44, 0.56, 0.37, 0.63, 0.3, 0.7, 0.2, 0.8];
/**
 * The offsets to try between a message's arrow and the centre of its label. A `share` of 0 centres
 * the label on the arrow, and ±1 puts the label beside the arrow. The layout prefers offsets with a
 * lower `cost`.
 */
const OFFSETS = [
  { share: 0, cost: 0 },
  { share: 0.3, cost: 1 },
  { share: 0.55, cost: 2.5 },
  { share: 1, cost: 5 },
].flatMap(({ share, cost }) => [...new Set([share, -share])].map((one) => ({ share: one, cost })));
/**
 * The directions and distances to try for a message label that is placed away from its arrow,
 * because the arrow is too short to hold it.
 */
const DETACHED = [0, 1, -1].flatMap((x) =>
  [1, -1].flatMap((y) => [0.5, 1.2, 2].map((gap) => ({ x, y, gap }))),
);
const GAP = 0.25;
/**
 * The gap between an arrow and a label beside it, in em. It leaves space for the dot that
 * represents the message on the arrow.
 */
const BESIDE_GAP = 0.45;
/**
 * The gap between an arrow and a plain-text label above it, in em. It keeps the label clear of the
 * arrowhead.
 */
const PLAIN_GAP = 0.51;
const MAX_INLINE_WIDTH = { withFate: 17, other: 7.5 };
const WRAP_WIDTHS = [7, 4];
/** How much of an arrow's length should stay visible outside its label, in em. */
const VISIBLE_LENGTH = 6;
const COST = {
  offCenter: 6,
  stacked: 1.5,
  shortened: 52,
  shortenedContext: 6,
  shortenedReport: 22,
  wrapped: 9,
  wordByWord: 24,
  nameOnly: 58,
  detached: 7,
  displaced: 2,
  overArrow: 9,
  overEdge: 0.5,
  overLink: 4,
  hiddenLength: 0.45,
} as const;

const splitIntoWords = (part: TextPart): TextLine =>
  part.kind === 'value' ? [part] : part.text.split(' ').map((text) => ({ ...part, text }));

function listForms({ lines, state, isFaint }: MessageModel): readonly PillForm[] {
  function createForm(all: readonly TextLine[], cost: number, visibleLines = all.length): PillForm {
    return { lines: all, visibleLines, cost, size: getLabelSize(all.slice(0, visibleLines)) };
  }
  // Two lines are joined only if they are short, or if the second says that the message was dropped
  // or held. Otherwise the message's contents would read as part of its name.
  const hasOnlyFate = lines.length === 2 && (state === 'dropped' || state === 'held');
  const inline = createForm([lines.flat()], 0);
  const forms =
    lines.length > 1 && inline.size.width <= MAX_INLINE_WIDTH[hasOnlyFate ? 'withFate' : 'other']
      ? [inline, createForm(lines, COST.stacked)]
      : [createForm(lines, 0)];

  const isContext = isFaint && state === 'delivered';
  const reportsValue = lines
    .slice(1)
    .flat()
    .some(({ kind }) => kind === 'value');
  const contextCost = reportsValue ? COST.shortenedReport : COST.shortenedContext;
  if (lines.length > 1) forms.push(createForm(lines, isContext ? contextCost : COST.shortened, 1));
  let wrapped = lines;
  for (const [i, width] of WRAP_WIDTHS.entries()) {
    const narrower = lines.flatMap((line) => wrapLine(line, width));
    if (narrower.length > wrapped.length) forms.push(createForm(narrower, (i + 1) * COST.wrapped));
    wrapped = narrower;
  }
  forms.push(createForm(wrapped, isContext ? contextCost + COST.wrapped : COST.nameOnly, 1));
  const words = lines.flatMap((line) =>
    wrapLine(line.flatMap(splitIntoWords), Math.min(...WRAP_WIDTHS)),
  );
  if (words.length > wrapped.length) forms.push(createForm(words, COST.wordByWord));
  return forms.sort((a, b) => a.cost - b.cost);
}

/**
 * Places a delivered message's label as plain text above its arrow. Returns null if the message is
 * not delivered, its arrow is not horizontal, or the text does not fit.
 */
export function findPlainLabel({ message, path }: Arrow, drawing: Drawing): Pill | null {
  const isStraightAndLevel = path.every((point) => isLevel(point, path[0] as Point));
  if (message.state !== 'delivered' || !isStraightAndLevel) return null;
  const { x, y } = getPointOnPath(path, 0.5);
  const taken = [...drawing.nodes, ...drawing.labels, ...drawing.arrows.map(getHeadBox)];
  const paths = [...drawing.edges, ...drawing.arrows.map((arrow) => arrow.path)];
  const wordings = message.oneLine ? [[message.oneLine], message.lines] : [message.lines];
  for (const lines of wordings) {
    const size = getNoteSize(lines);
    const label = { x, y: y - size.height / 2 - PLAIN_GAP, ...size };
    const isFree =
      label.y > size.height / 2 &&
      size.width < getPathLength(path) &&
      !taken.some((box) => centeredBoxesOverlap(label, box)) &&
      !paths.some((other) => pathCrossesBox(other, label));
    if (isFree)
      return {
        lines,
        visibleLines: lines.length,
        size,
        label,
        path,
        rest: 0.5,
        cost: 0,
        isPlain: true,
      };
  }
  return null;
}

/**
 * Searches for the best wording, position and arrow path for a message's label. Each candidate gets
 * a cost for its flaws, such as covering a line, and the cheapest wins. The label never covers a
 * server, a client, other text or an arrowhead. Returns null if every candidate costs `maxCost` or
 * more.
 */
export function findPill(
  arrow: Arrow,
  drawing: Drawing,
  maxCost: number,
  keepsRoute: boolean,
): Pill | null {
  const others = drawing.arrows.filter((other) => other !== arrow);
  const taken = [...drawing.nodes, ...drawing.labels].map((box) => growBox(box, GAP));
  taken.push(...others.map(getHeadBox));
  // In a ring of round servers, a label that covers another link would seem to belong to that link.
  const discs = drawing.nodes.filter(({ isRound }) => isRound);
  const otherLinks = pairs([...discs, ...discs.slice(0, 1)]).filter(
    (link) => !link.every((disc) => arrow.ends.includes(disc)),
  );

  function getCoverCost(label: CenteredBox): number {
    let cost = drawing.edges.some((edge) => pathCrossesBox(edge, label)) ? COST.overEdge : 0;
    if (otherLinks.some((link) => pathCrossesBox(link, label))) cost += COST.overLink;
    // A label on the far side of a partition's line would suggest that the message got through.
    const isBeyond = (edge: Path): boolean =>
      pathCrossesBox(edge, label) || findCrossing([arrow.ends[0], label], edge) !== null;
    if (arrow.isBlocked && drawing.edges.some(isBeyond)) cost += COST.overArrow;
    const surroundings = growBox(label, GAP);
    const crossed = others.filter(
      ({ message, path }) => !message.isMinor && pathCrossesBox(path, surroundings),
    ).length;
    // With many arrows, every position covers some of them, so each further arrow costs little.
    return crossed === 0 ? cost : cost + COST.overArrow + crossed * COST.overEdge;
  }

  let best: Pill | null = null;
  let limit = maxCost;
  const forms = listForms(arrow.message);
  const routes = keepsRoute ? [{ path: arrow.path, cost: 0 }] : listArrowRoutes(arrow, drawing);
  for (const { path, cost: detour } of routes) {
    if (detour >= limit) break;
    const routeCost = detour + getObstacleCost(arrow, path, drawing);
    const route = { path, isBlocked: arrow.isBlocked };
    const head = getHeadBox(route);
    for (const form of forms) {
      const baseCost = routeCost + form.cost;
      if (baseCost >= limit) break;
      visitPlaces(route, form.size, (center, rest, placeCost) => {
        if (baseCost + placeCost >= limit) return;
        const label = fitBox(center, form.size, drawing.bounds, GAP);
        for (const box of taken) if (centeredBoxesOverlap(label, box)) return;
        if (centeredBoxesOverlap(label, head) || containsPoint(label, path[0] as Point, GAP))
          return;
        const cost =
          baseCost + placeCost + COST.displaced * distance(center, label) + getCoverCost(label);
        if (cost >= limit) return;
        best = { ...form, label, rest, path, cost };
        limit = cost;
      });
    }
  }
  return best;
}

function visitPlaces(
  { path, isBlocked }: Pick<Arrow, 'path' | 'isBlocked'>,
  size: Size,
  visit: (center: Point, rest: number, cost: number) => void,
): void {
  const length = getPathLength(path);
  for (const rest of POSITIONS) {
    const point = getPointOnPath(path, rest);
    const { x: dx, y: dy } = getDirection(point, getPointOnPath(path, rest + 0.01));
    const reach = (Math.abs(dy) * size.width + Math.abs(dx) * size.height) / 2;
    const hidden = Math.min(size.width / Math.abs(dx), size.height / Math.abs(dy));
    const hidingCost = COST.hiddenLength * Math.max(0, VISIBLE_LENGTH - (length - hidden)) ** 2;
    for (const { share, cost } of OFFSETS) {
      const isBeside = Math.abs(share) === 1;
      // An offset label shifts horizontally, so that the arrow still passes through it.
      const center = isBeside
        ? movePoint(point, { x: -dy, y: dx }, share * (reach + BESIDE_GAP))
        : { x: point.x + (share * size.width) / 2, y: point.y };
      visit(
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
    visit(center, 0.5, COST.detached + 2 * gap);
  }
  if (!isBlocked) return;
  // For an arrow that ends at a partition's line, also try beside the arrow, on the sender's side
  // of the line.
  const reach = Math.abs(middle.x - (path[0] as Point).x) + size.width / 2 + BESIDE_GAP;
  const { y } = getPointOnPath(path, 0.3);
  for (const side of [-1, 1]) visit({ x: middle.x + side * reach, y }, 0.5, COST.detached);
}
