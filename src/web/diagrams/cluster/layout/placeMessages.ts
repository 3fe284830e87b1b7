/* Decides which messages get a pill, and gives the others a place to click. */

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

/** The size of the square to click on a message without a label. It shrinks to keep off the centre of another such square. */
const HANDLE = { usual: 1.8, least: 0.8, clearance: 0.15 };
/**
 * Closely spaced fractions of an arrow's length. They are tried for a message's dot or click target
 * when its usual positions are covered.
 */
const ALL_POSITIONS = range(0.06, 0.95, 0.02);
const DOT_CLEARANCE = 0.4;
const MAX_MESSAGES_ALL_LABELLED = 4;
/**
 * The highest cost at which a message still gets a label, by how much the label matters. A needed
 * one may be shortened or bend its arrow, and a repeated one must fit as it is.
 */
const MAX_COST = { needed: 190, context: 36, optional: 14, repeat: 7 } as const;
/**
 * How much lower a label's cost must be on a later message of its group, such as a broadcast, for
 * the label to move to that message.
 */
const MIN_GAIN = 2;
const FIRST_TRIED_MEMBERS = 4;

/**
 * An arrow's horizontal extent, divided among the pieces into which other arrows cut it. A label
 * reads best on the arrow where this is greatest.
 */
function getClearWidth({ path }: Arrow, arrows: readonly Arrow[]): number {
  const crossings = arrows.filter((other) => other.path !== path && findCrossing(path, other.path));
  return Math.abs(getPointOnPath(path, 1).x - getPointOnPath(path, 0).x) / (crossings.length + 1);
}

/** Labels one message of each group, such as a broadcast, where there is room. */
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
      // Where a cited arrow has no room, another of its broadcast can carry the pill.
      const copies = options.sharesBroadcastPills ? listCopies(cited[0] as Arrow, members) : [];
      drawing = labelOneOf([...cited, ...copies], drawing, MAX_COST.needed, isCrowded);
    } else if (rank < options.maxPills) {
      drawing = labelOneOf(members, drawing, getUncitedCost(members, rank, drawing), isCrowded);
    }
  }
  return drawing;
}

/**
 * Labels each of these messages that has no label yet, if the messages are few and its label has
 * room.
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

/** The highest cost at which a group of messages that the caption does not cite still gets a label. The first group has rank 0. */
function getUncitedCost(members: readonly Arrow[], rank: number, { options }: Drawing): number {
  if (!options.insistsOnPills) return rank === 0 ? MAX_COST.context : MAX_COST.optional;
  const isContext = members.every(({ message }) => message.isFaint);
  return isContext ? MAX_COST.context : MAX_COST.needed;
}

/**
 * Adds one label for a group of arrows, on the arrow where it costs least. Adds none if it costs
 * `maxCost` or more on every arrow.
 */
function labelOneOf(
  members: readonly Arrow[],
  drawing: Drawing,
  maxCost: number,
  isCrowded = false,
): Drawing {
  // A wide search is slow, so a few members, spread over the group, get a narrow one first.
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

/** The messages as they are drawn. One without a label gets a square to click, where its arrow is least crowded. */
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
 * Where a message's dot or cross lies along its arrow, from 0 to 1: at its label, or else at the
 * nearest position that no text or node covers.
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
