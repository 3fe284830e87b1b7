import type { Point, Size } from '../../../lib/geometry';
import type { MessageModel } from '../types';
import { type CenteredBox, distance, getEdgePoint } from './geometry';
import { getLinkLine, type Lane } from './lanes';
import {
  getDirectRoute,
  getLabelledLane,
  getRouteBelowLabel,
  getRouteBesideLabel,
  getStraightRoute,
  isRouteClear,
  type Obstacles,
  type Route,
  routeArrow,
} from './routeArrow';
import { getLabelSize } from './textLayout';

export interface PlacedMessage extends Route {
  readonly message: MessageModel;
  /** The lines that have room. The others show on hover or focus. */
  readonly visibleLines: number;
  /** Another message of its group has the label. */
  readonly isRepeat: boolean;
  /** The sender's and the receiver's boxes. */
  readonly ends: readonly CenteredBox[];
}

/** What is drawn so far. Placed messages are added to it. */
export interface Drawing extends Obstacles {
  readonly labels: CenteredBox[];
  readonly paths: (readonly Point[])[];
}

/** The place to click for a message without a label. */
export const HANDLE: Size = { width: 2, height: 2 };
/** Once this many messages have found no room for a label, the diagram is full. */
const MAX_FAILED_LABELS = 6;
/** Among more messages than this, a bent arrow is hard to follow, and a tall label hides others. */
const CROWD = 10;
const MAX_DETOUR_IN_CROWD = 4;
const MAX_HIDDEN_SHARE = 0.55;
const MAX_FAINT_DETOUR = 5;
const MAX_MESSAGES_ALL_LABELLED = 4;

/** A straight arrow. Its label moves off it rather than hide most of it, unless that blocks one of the other `links`. */
function getSlideRoute(
  from: CenteredBox,
  to: CenteredBox,
  size: Size,
  drawing: Obstacles,
  outlines: Obstacles['paths'],
  links: Obstacles['paths'],
): Route | null {
  const lane =
    getLabelledLane(from, to, size, { ...drawing, paths: [...drawing.paths, ...outlines] }) ??
    getLabelledLane(from, to, size, drawing);
  if (!lane)
    return (
      getRouteBelowLabel(from, to, size, drawing) ?? getRouteBesideLabel(from, to, size, drawing)
    );
  const [start, end] = lane.path as Lane;
  const hidden = distance(getEdgePoint(lane.label, start), getEdgePoint(lane.label, end));
  return (
    (hidden > MAX_HIDDEN_SHARE * distance(start, end) &&
      getRouteBesideLabel(from, to, size, { ...drawing, paths: [...drawing.paths, ...links] })) ||
    lane
  );
}

/**
 * Labels the first message of each group, in order, then draws the others as straight arrows. A
 * slide with few messages labels those too, where there is room. A faint message that was
 * delivered is left out if there is no room for it.
 * @param outlines labels keep off these where they can
 */
export function placeMessages(
  messages: readonly MessageModel[],
  boxes: ReadonlyMap<number, CenteredBox>,
  drawing: Drawing,
  isSlide: boolean,
  outlines: Obstacles['paths'],
): PlacedMessage[] {
  const isCrowded = !isSlide && messages.filter(({ isMinor }) => !isMinor).length > CROWD;
  const getMaxDetour = ({ isFaint }: MessageModel) =>
    isCrowded ? MAX_DETOUR_IN_CROWD : isFaint ? MAX_FAINT_DETOUR : Number.POSITIVE_INFINITY;
  const drawn = messages.flatMap((message) => {
    const [from, to] = [boxes.get(message.from), boxes.get(message.to)];
    return from && to ? [{ message, from, to }] : [];
  });

  const labelled = new Map<MessageModel, PlacedMessage>();
  const labelledGroups = new Set<string | undefined>();
  const isRepeat = ({ group }: MessageModel) => group !== undefined && labelledGroups.has(group);
  let failedLabels = 0;
  for (const { message, from, to } of drawn) {
    if (message.isMinor || isRepeat(message) || failedLabels === MAX_FAILED_LABELS) continue;
    const links = (isSlide ? drawn : [])
      .filter((other) => other.message !== message)
      .map((other) => getLinkLine(other.from, other.to, drawing.bounds));
    for (const visibleLines of new Set([isCrowded ? 1 : message.lines.length, 1])) {
      const size = getLabelSize(message.lines.slice(0, visibleLines));
      const route =
        (isSlide
          ? getSlideRoute(from, to, size, drawing, outlines, links)
          : getLabelledLane(from, to, size, drawing)) ??
        routeArrow(from, to, size, drawing, getMaxDetour(message));
      if (!route || (message.isFaint && !isRouteClear(route, [from, to], drawing))) continue;
      // Behind another card, the message would seem to be that server's. A shorter label may fit.
      const cards = { ...drawing, labels: [], paths: [] };
      if (isSlide && visibleLines > 1 && !isRouteClear(route, [from, to], cards)) continue;
      labelled.set(message, { ...route, message, visibleLines, isRepeat: false, ends: [from, to] });
      labelledGroups.add(message.group);
      drawing.labels.push(route.label);
      drawing.paths.push(route.path);
      break;
    }
    if (!labelled.has(message)) failedLabels++;
  }

  return drawn.flatMap(({ message, from, to }) => {
    const placed = labelled.get(message);
    if (placed) return placed;
    const lane =
      isSlide && drawn.length <= MAX_MESSAGES_ALL_LABELLED
        ? getLabelledLane(from, to, getLabelSize(message.lines), drawing)
        : null;
    const free = message.isMinor
      ? null
      : (lane ??
        getStraightRoute(from, to, HANDLE, drawing, isCrowded) ??
        routeArrow(from, to, HANDLE, drawing, getMaxDetour(message)));
    const isLegible = free && isRepeat(message) && isRouteClear(free, [from, to], drawing);
    if (message.isFaint && message.state === 'delivered' && !isLegible) return [];
    const route =
      free ?? getDirectRoute(from, to, HANDLE, 0.3 + (message.id % 5) / 10, drawing.bounds);
    if (free) {
      drawing.labels.push(route.label);
      drawing.paths.push(route.path);
    }
    const visibleLines = free && lane ? message.lines.length : 0;
    return { ...route, message, visibleLines, isRepeat: isRepeat(message), ends: [from, to] };
  });
}
