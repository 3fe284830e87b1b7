/* Moves a message along its arrow between renders. */

import type { Point } from '#lib/geometry';
import { ARROWHEAD_LENGTH, getHeadBox } from '../layout/drawing.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  containsPoint,
  getPathLength,
  getPathUpTo,
  getPointOnPath,
  toSvgPath,
} from '../layout/geometry.ts';
import type { PlacedMessage } from '../layout/placeMessages.ts';
import type { MessageMotion } from '../types.ts';

/** The share of its way, at either end, over which a pill fades. */
const FADE = 0.3;
const TRAVEL_STEP = 0.02;
export const DOT_RADIUS = 0.58;
/** A dot that is closer than this to its pill looks like a lump on it. */
const MIN_DOT_GAP = 0.6;

/** Otherwise a dot or a cross shows where the message is. */
export const isPillOnLine = ({ visibleLines, label, path, rest }: PlacedMessage): boolean =>
  visibleLines > 0 && containsPoint(label, getPointOnPath(path, rest));

/** The SVG path of an arrow up to `t`. It ends inside the arrowhead, which it would otherwise blunt. */
export function getShaft({ path, isBlocked }: PlacedMessage, t: number): string {
  const end = isBlocked ? 1 : Math.max(0, 1 - (0.7 * ARROWHEAD_LENGTH) / getPathLength(path));
  return toSvgPath(getPathUpTo(path, Math.min(t, end)));
}

/** A dot stops short of the arrowhead, which a paused picture needs. */
function getDotPoint({ path, isBlocked }: PlacedMessage, t: number): Point {
  const end = isBlocked ? 1 : 1 - (ARROWHEAD_LENGTH + DOT_RADIUS) / getPathLength(path);
  return getPointOnPath(path, Math.min(t, end));
}

/** Places a dot or a cross. */
export function getTranslation(placed: PlacedMessage, t: number): string {
  const { x, y } = getDotPoint(placed, t);
  return `translate(${x.toFixed(2)} ${y.toFixed(2)})`;
}

/** The pill's box when it has moved along its arrow to `t`. */
function getPillAt({ path, label, rest }: PlacedMessage, t: number): CenteredBox {
  const from = getPointOnPath(path, rest);
  const to = getPointOnPath(path, t);
  return { ...label, x: label.x + to.x - from.x, y: label.y + to.y - from.y };
}

/** How far along its arrow, towards the end 0 or 1, a pill gets before it touches a card or its arrowhead. */
function getTravelLimit(placed: PlacedMessage, end: number): number {
  const step = (end === 1 ? 1 : -1) * TRAVEL_STEP;
  const obstacles = [...placed.ends, getHeadBox(placed)];
  const isFree = (t: number): boolean =>
    t > 0 && t < 1 && !obstacles.some((box) => centeredBoxesOverlap(getPillAt(placed, t), box));
  let limit = placed.rest;
  while (isFree(limit + step)) limit += step;
  return limit;
}

/** Returns how far the solid line reaches, which runs on to the arrow's end while the pill fades. */
function movePill({ style }: HTMLElement, placed: PlacedMessage, to: number): number {
  const { label, rest } = placed;
  if (to === rest) {
    Object.assign(style, { translate: '', opacity: '' });
    return rest;
  }
  const end = to > rest ? 1 : 0;
  const share = (to - rest) / (end - rest);
  const t = rest + share * (getTravelLimit(placed, end) - rest);
  const { x, y } = getPillAt(placed, t);
  const opacity = Math.min(1, (1 - share) / FADE);
  style.translate = `${x - label.x}em ${y - label.y}em`;
  style.opacity = String(opacity);
  return isPillOnLine(placed) ? end + opacity * (t - end) : to;
}

const isDotAtPill = (placed: PlacedMessage, t: number): boolean =>
  containsPoint(placed.label, getDotPoint(placed, t), DOT_RADIUS + MIN_DOT_GAP);

/** Returns a function that draws the message where the motion has it now. */
export function createMover(
  diagram: Element,
  placed: PlacedMessage,
  motion: MessageMotion,
): () => void {
  const { id, state } = placed.message;
  const trail = diagram.querySelector(`[data-trail="${id}"]`);
  const dot = diagram.querySelector(`[data-dot="${id}"]`);
  const pill =
    motion.moves === 'label' && diagram.querySelector<HTMLElement>(`[data-label="${id}"]`);
  const isMoving = state === 'in-flight' || (state === 'held' && motion.moves === 'label');
  const hasReachedEnd = state === 'delivered' || placed.isBlocked;
  let drawn: number | undefined;
  return () => {
    const progress = isMoving ? motion.getProgress(id, placed.rest) : placed.rest;
    if (progress === drawn) return;
    drawn = progress;
    const reach = pill ? movePill(pill, placed, progress) : progress;
    // In a still picture, and while the dot passes it, the pill alone stands for the message.
    const isMerged =
      motion.moves === 'dot' &&
      isPillOnLine(placed) &&
      (motion.isStill || isDotAtPill(placed, reach));
    const solid = isMerged ? placed.rest : reach;
    trail?.setAttribute('d', getShaft(placed, hasReachedEnd ? 1 : solid));
    dot?.setAttribute('opacity', isMerged ? '0' : '1');
    dot?.setAttribute('transform', getTranslation(placed, reach));
  };
}
