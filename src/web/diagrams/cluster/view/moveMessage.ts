/* Animates a message along its arrow in the cluster diagram, between React renders. */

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

/**
 * The fraction of a moving label's travel, at either end of its arrow, over which the label fades
 * in or out.
 */
const FADE = 0.3;
const TRAVEL_STEP = 0.02;
export const DOT_RADIUS = 0.58;
/**
 * The minimum gap between a message's dot and its label, in em. A closer dot would look like a bump
 * on the label.
 */
const MIN_DOT_GAP = 0.6;

/**
 * Whether a message has a visible label that covers its arrow. If not, a dot or a cross has to show
 * where the message is.
 */
export const isPillOnLine = ({ visibleLines, label, path, rest }: PlacedMessage): boolean =>
  visibleLines > 0 && containsPoint(label, getPointOnPath(path, rest));

/**
 * Returns the SVG path of an arrow's line up to fraction `t` of its length. The line ends inside
 * the arrowhead at the latest, because it would otherwise blunt the tip.
 */
export function getShaft({ path, isBlocked }: PlacedMessage, t: number): string {
  const end = isBlocked ? 1 : Math.max(0, 1 - (0.7 * ARROWHEAD_LENGTH) / getPathLength(path));
  return toSvgPath(getPathUpTo(path, Math.min(t, end)));
}

/**
 * Returns the position of a message's dot at fraction `t` of its arrow. The dot stops short of the
 * arrowhead, so that a paused diagram still shows the arrow's direction.
 */
function getDotPoint({ path, isBlocked }: PlacedMessage, t: number): Point {
  const end = isBlocked ? 1 : 1 - (ARROWHEAD_LENGTH + DOT_RADIUS) / getPathLength(path);
  return getPointOnPath(path, Math.min(t, end));
}

/** Returns the SVG `transform` that puts a message's dot or cross at fraction `t` of its arrow. */
export function getTranslation(placed: PlacedMessage, t: number): string {
  const { x, y } = getDotPoint(placed, t);
  return `translate(${x.toFixed(2)} ${y.toFixed(2)})`;
}

/**
 * Returns the box of a message's label after the label has moved along its arrow to fraction `t`.
 */
function getPillAt({ path, label, rest }: PlacedMessage, t: number): CenteredBox {
  const from = getPointOnPath(path, rest);
  const to = getPointOnPath(path, t);
  return { ...label, x: label.x + to.x - from.x, y: label.y + to.y - from.y };
}

/**
 * Returns how far a message's label can move along its arrow before it touches the sender, the
 * receiver or the arrowhead, as a fraction of the arrow's length.
 * @param end the direction of movement: 0 towards the sender, or 1 towards the receiver
 */
function getTravelLimit(placed: PlacedMessage, end: number): number {
  const step = (end === 1 ? 1 : -1) * TRAVEL_STEP;
  const obstacles = [...placed.ends, getHeadBox(placed)];
  const isFree = (t: number): boolean =>
    t > 0 && t < 1 && !obstacles.some((box) => centeredBoxesOverlap(getPillAt(placed, t), box));
  let limit = placed.rest;
  while (isFree(limit + step)) limit += step;
  return limit;
}

/**
 * Moves and fades a message's label to show the progress `to`, from 0 to 1. Returns the fraction of
 * the arrow to draw as a solid line. That line continues to the arrow's end while the label fades
 * out.
 */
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

/**
 * Returns a function to call on each animation frame. It updates the message's line, dot and label
 * in the DOM to the position that `motion` currently reports.
 */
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
    // Hide the dot if nothing is moving, or while it passes the label. The label alone then
    // represents the message.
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
