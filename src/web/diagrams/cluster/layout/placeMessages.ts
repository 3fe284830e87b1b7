/*
 * Decides which messages get a label in the cluster diagram, and gives each of the other messages a
 * click target.
 */

import { groups, least, min, range, sort } from 'd3-array';
import { clamp, type Point } from '#lib/geometry';
import { type MessageModel, toPlainText } from '../types.ts';
import { type Arrow, addPill, type Drawing, getArrows, type Pill } from './drawing.ts';
import { findPill, findPlainLabel, POSITIONS } from './findPill.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  containsPoint,
  findCrossing,
  getPointOnPath,
  type Path,
} from './geometry.ts';

export interface PlacedMessage
  extends Omit<Arrow, 'pill'>,
    Pick<Pill, 'label' | 'rest' | 'visibleLines' | 'lines' | 'isPlain'> {}

/**
 * The size, in em, of the square click target of a message that has no label. The size is normally
 * `usual`. It shrinks as far as `least` to keep the distance `clearance` from the centre of any
 * other target.
 */
const HANDLE = { usual: 1.8, least: 0.8, clearance: 0.15 };
/**
 * Closely spaced positions along an arrow, as fractions of its length. They are the fallback for a
 * message's dot or click target when its preferred positions are covered.
 */
const ALL_POSITIONS = range(0.06, 0.95, 0.02);
const DOT_CLEARANCE = 0.4;
const MAX_MESSAGES_ALL_LABELLED = 4;
/**
 * The limits on how poor a label's placement may be before the label is left out, by the label's
 * importance. A placement's cost grows with each flaw. A `needed` label may be shortened or may
 * bend its arrow. A `repeat` of a label that is already shown must fit unchanged.
 */
const MAX_COST = { needed: 190, context: 36, optional: 14, repeat: 7 } as const;
/**
 * A group of messages, such as a broadcast, shares one label, and each message's arrow is tried in
 * turn. This is how much a later arrow must lower the layout cost for the label to move there.
 */
const MIN_GAIN = 2;
const FIRST_TRIED_MEMBERS = 4;

/**
 * Returns an arrow's horizontal extent, divided by the number of pieces into which other arrows cut
 * it. A label is easiest to read on the arrow with the highest result.
 */
function getClearWidth({ path }: Arrow, arrows: readonly Arrow[]): number {
  const crossings = arrows.filter((other) => other.path !== path && findCrossing(path, other.path));
  return Math.abs(getPointOnPath(path, 1).x - getPointOnPath(path, 0).x) / (crossings.length + 1);
}

/**
 * Labels one message in each group of messages, such as a broadcast, if there is space for the
 * label.
 */
export function placePills(messages: readonly MessageModel[], start: Drawing): Drawing {
  const { options } = start;
  const arrows = getArrows(start, messages);
  const isCrowded = arrows.length > options.maxSparseArrows;
  const unexplained = options.sharesBroadcastPills ? withoutBlockedCopies(arrows) : arrows;
  const grouped = groups(unexplained, ({ message }) => message.group ?? message.id);
  let drawing = start;
  for (const [rank, [, group]] of grouped.entries()) {
    const members = options.sharesBroadcastPills
      ? sortByClearWidth(group, getArrows(drawing, messages))
      : group;
    const cited = members.filter(({ message }) => message.isCited);
    if (cited.length > 0) {
      // If the arrow that the caption refers to has no space, another arrow of its broadcast can
      // carry the label.
      const copies = options.sharesBroadcastPills ? listCopies(cited[0] as Arrow, members) : [];
      drawing = labelOneOf([...cited, ...copies], drawing, MAX_COST.needed, isCrowded);
    } else if (rank < options.maxPills) {
      drawing = labelOneOf(members, drawing, getUncitedCost(members, rank, drawing), isCrowded);
    }
  }
  return drawing;
}

/**
 * Adds a label to each of these messages that has none yet, where the label fits. It does nothing
 * if there are more than `MAX_MESSAGES_ALL_LABELLED` messages.
 */
export function repeatPills(messages: readonly MessageModel[], start: Drawing): Drawing {
  const arrows = getArrows(start, messages);
  if (arrows.length > MAX_MESSAGES_ALL_LABELLED) return start;
  return arrows
    .filter(({ pill, isBlocked }) => !pill && !isBlocked)
    .reduce((drawing, arrow) => labelOneOf([arrow], drawing, MAX_COST.repeat), start);
}

/**
 * Leaves out the arrows that a partition has stopped, if another message of the same broadcast gets
 * through. They need no label of their own.
 */
function withoutBlockedCopies(arrows: readonly Arrow[]): readonly Arrow[] {
  const getBroadcast = ({ message }: Arrow): string =>
    `${message.from} ${toPlainText(message.lines.slice(0, 1))}`;
  const passing = new Set(arrows.filter(({ isBlocked }) => !isBlocked).map(getBroadcast));
  return arrows.filter((one) => !one.isBlocked || !passing.has(getBroadcast(one)));
}

const sortByClearWidth = (group: readonly Arrow[], arrows: readonly Arrow[]): readonly Arrow[] =>
  sort(group, (arrow) => -Math.round(getClearWidth(arrow, arrows)));

const listCopies = ({ message: cited }: Arrow, members: readonly Arrow[]): readonly Arrow[] =>
  members.filter(
    ({ message }) =>
      !message.isCited && message.from === cited.from && message.state === cited.state,
  );

/**
 * Returns the layout cost above which a group of messages goes without a label. A higher limit
 * tolerates a worse position for the label. This applies to groups that the caption does not refer
 * to.
 * @param rank the group's position in the labelling order, from 0
 */
function getUncitedCost(members: readonly Arrow[], rank: number, { options }: Drawing): number {
  if (!options.insistsOnPills) return rank === 0 ? MAX_COST.context : MAX_COST.optional;
  const isContext = members.every(({ message }) => message.isFaint);
  return isContext ? MAX_COST.context : MAX_COST.needed;
}

/**
 * Adds one label for a group of arrows, on the arrow where it fits best, as measured by the layout
 * cost. Adds no label if that cost is `maxCost` or more on every arrow.
 */
function labelOneOf(
  members: readonly Arrow[],
  drawing: Drawing,
  maxCost: number,
  isCrowded = false,
): Drawing {
  // A full search is slow, so first try a few arrows, spread over the group, with a low cost limit.
  const stride = Math.ceil(members.length / FIRST_TRIED_MEMBERS);
  const few = members.filter((_, i) => i % stride === 0);
  const narrowCost = isCrowded ? MAX_COST.context : MAX_COST.optional;
  for (const limit of new Set([Math.min(maxCost, narrowCost), maxCost])) {
    const isWide = limit > MAX_COST.context;
    const keepsRoute = isCrowded && !isWide;
    let best: { arrow: Arrow; pill: Pill } | undefined;
    for (const arrow of isWide ? members : few) {
      const mayBePlain: boolean = drawing.options.allowsPlainLabels && !best;
      const costToBeat: number = best ? best.pill.cost - MIN_GAIN : limit;
      const plain = mayBePlain ? findPlainLabel(arrow, drawing) : null;
      const pill = plain ?? findPill(arrow, drawing, costToBeat, keepsRoute);
      if (pill) best = { arrow, pill };
    }
    if (best) return addPill(drawing, best.arrow, best.pill);
  }
  return drawing;
}

/**
 * Returns the final geometry of every message. A message without a label gets a square click target
 * instead, on the least crowded part of its arrow.
 */
export function placeMessages(drawing: Drawing): PlacedMessage[] {
  const covers = [...drawing.nodes, ...drawing.labels];
  const handles: CenteredBox[] = [];
  const placed = drawing.arrows.map(({ pill, ...arrow }): PlacedMessage => {
    if (pill) return { ...arrow, ...pill, rest: findDotPosition(pill, covers) };
    const rest = findHandlePosition(arrow.path, covers, handles);
    const label = getHandle(getPointOnPath(arrow.path, rest), HANDLE.usual);
    handles.push(label);
    return { ...arrow, label, rest, visibleLines: 0, lines: arrow.message.lines };
  });
  return placed.map((one) => {
    if (one.visibleLines > 0) return one;
    const others = handles.filter((handle) => handle !== one.label);
    const side = clamp(getHandleRoom(one.label, others), HANDLE.least, HANDLE.usual);
    return { ...one, label: getHandle(one.label, side) };
  });
}

/**
 * Returns the position of a message's dot (or cross, if it was dropped) along its arrow, from 0 to
 * 1. This is the label's position, or the nearest position to it that no other text, server or
 * client covers.
 */
function findDotPosition({ path, label, rest }: Pill, covers: readonly CenteredBox[]): number {
  const isClear = (t: number): boolean =>
    !covers.some(
      (box) => box !== label && containsPoint(box, getPointOnPath(path, t), DOT_CLEARANCE),
    );
  const isUnderPill = containsPoint(label, getPointOnPath(path, rest));
  if (isUnderPill || isClear(rest)) return rest;
  return least(ALL_POSITIONS.filter(isClear), (t) => Math.abs(t - rest)) ?? rest;
}

const getHandle = ({ x, y }: Point, side: number): CenteredBox => ({
  x,
  y,
  width: side,
  height: side,
});

/** The side of the largest square around a point that covers the centre of no other click target. */
function getHandleRoom({ x, y }: Point, handles: readonly CenteredBox[]): number {
  const nearest = min(handles, (one) => Math.max(Math.abs(one.x - x), Math.abs(one.y - y)));
  return 2 * ((nearest ?? Infinity) - HANDLE.clearance);
}

function findHandlePosition(
  path: Path,
  covers: readonly CenteredBox[],
  handles: readonly CenteredBox[],
): number {
  function isClickable(t: number): boolean {
    const middle = getPointOnPath(path, t);
    const isCovered = covers.some((box) => containsPoint(box, middle, HANDLE.clearance));
    return !isCovered && getHandleRoom(middle, handles) >= HANDLE.least;
  }
  function getCrowding(t: number): number {
    const handle = getHandle(getPointOnPath(path, t), HANDLE.usual);
    const touches = (box: CenteredBox): boolean => centeredBoxesOverlap(handle, box);
    return (covers.some(touches) ? 2 : 0) + (handles.some(touches) ? 1 : 0);
  }
  const findBest = (positions: readonly number[]): number | undefined =>
    least(positions, getCrowding);
  return (
    POSITIONS.find((t) => getCrowding(t) === 0) ??
    findBest(POSITIONS.filter(isClickable)) ??
    findBest(ALL_POSITIONS.filter(isClickable)) ??
    (findBest(POSITIONS) as number)
  );
}
