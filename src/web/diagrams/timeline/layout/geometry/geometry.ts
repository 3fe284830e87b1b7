import type { ScaleBand } from 'd3-scale';
import {
  type Box,
  clamp,
  type Point,
  type Segment,
  type Size,
  segmentCrossesBox,
} from '#lib/geometry';
import { PANEL_GAP } from '../../../panelSizes.ts';
import { getTextWidth } from '../../../textWidth.ts';
import type { Label, LabelPart, TimelineArrow, TimelineLane } from '../../types/marks.ts';

// All lengths are in em, so that one layout serves every text size.

export const LINE_HEIGHT = 1.32;
export const LABEL_PADDING = 0.15;
export const PART_GAP = 0.3;
const BADGE_PADDING = 0.4;
export const AXIS_HEIGHT = 1.25;
/** The distance between two clients' lanes, which fits one line of text. */
const CLIENT_GAP = 1.75;
const MAX_LANE_GAP = 10;
/** The height reserved for a label above the timeline's first lane and below its last, in em. */
export const LANE_MARGIN = 1.75;
/**
 * The minimum height below the timeline's last lane, in em. It fits a message's label, which covers
 * no arrow there.
 */
export const MIN_BOTTOM_MARGIN = 1.5;

export const getPartWidth = ({ text, kind }: LabelPart): number =>
  getTextWidth(text) + (kind === 'value' ? 2 * BADGE_PADDING : 0);

export const getLabelWidth = (label: Label): number =>
  label.reduce((sum, part) => sum + getPartWidth(part) + PART_GAP, 2 * LABEL_PADDING - PART_GAP);

export interface LaneScale {
  /** The distance between two servers' lanes. */
  readonly gap: number;
  /** The y position at which the timeline's background panels end and its axis begins, in em. */
  readonly bottom: number;
  yOf(lane: number): number;
}

export interface LaneLayout extends LaneScale {
  /** The y position of each lane, from top to bottom. */
  readonly ys: readonly number[];
  /** The y position of the centre of the axis labels, in em. */
  readonly axisY: number;
}

/**
 * The size, in em, that a timeline needs at the smallest font size, not counting its lanes. Each
 * lane adds `BASE_LANE_HEIGHT` to the height.
 */
const BASE_SIZE = { width: 48, height: 3 };
const BASE_LANE_HEIGHT = 3.8;

/**
 * Returns the factor, from 1 to `max`, by which the timeline's text can be enlarged in a box of
 * this size.
 */
function getTextScale({ width, height }: Size, laneCount: number, max: number): number {
  const neededHeight = BASE_SIZE.height + laneCount * BASE_LANE_HEIGHT;
  // Half of the free space goes to larger text, and half to more events.
  const scale = Math.min(Math.sqrt(width / BASE_SIZE.width), height / neededHeight, max);
  return Math.max(1, Math.round(scale * 20) / 20);
}

const NAME_SCALE = 1.15;
/**
 * The diagram width, in em, from which the servers' name badges get a wider margin. This does not
 * apply on slides.
 */
const WIDE_PLOT = 60;
const NAME_MARGIN = { narrow: 0.8, wide: 1.1 };
const MAX_TEXT_SCALE = { presentation: 1.25, compact: 1.6 };

/**
 * Computes the timeline's font size in px. It also divides the timeline's width, in em, between the
 * column of server names on the left and the area in which the messages are drawn.
 * @param box the available width and height in px. Its field `em` is the smallest allowed font size.
 * @param pictureWidth the width of the timeline and the log together, in em. If it is given, the
 *   name column's margin depends on it, so that the column does not change when the log grows.
 */
export function measurePlot(
  box: Size & { readonly em: number },
  lanes: readonly TimelineLane[],
  density: keyof typeof MAX_TEXT_SCALE,
  fixedFontSize?: number,
  pictureWidth?: number,
): { readonly fontSize: number; readonly nameWidth: number; readonly plotWidth: number } {
  const size = { width: box.width / box.em, height: box.height / box.em };
  const fontSize =
    fixedFontSize ?? box.em * getTextScale(size, lanes.length, MAX_TEXT_SCALE[density]);
  const longestName = Math.max(...lanes.map(({ name, roles = '' }) => getTextWidth(name + roles)));
  const isWide = density === 'compact' && (pictureWidth ?? box.width / fontSize) >= WIDE_PLOT;
  const nameWidth = NAME_SCALE * longestName + (isWide ? NAME_MARGIN.wide : NAME_MARGIN.narrow);
  return {
    fontSize,
    nameWidth,
    plotWidth: Math.max(4, box.width / fontSize - nameWidth - PANEL_GAP),
  };
}

/** Returns the vertical distance from the first client's lane to the last client's lane, in em. */
export const getClientsHeight = (clientCount: number, gap: number): number =>
  Math.max(0, clientCount - 1) * Math.min(CLIENT_GAP, gap);

/**
 * Spreads the timeline's lanes over the available height. This is for a timeline whose lanes need
 * not line up with the rows of a log.
 */
export function createLaneScale(
  lanes: readonly TimelineLane[],
  fullHeight: number,
  topInset = 0,
  bottomInset = 0,
): LaneScale {
  const bottom = fullHeight - AXIS_HEIGHT;
  const height = bottom - topInset - bottomInset;
  const clientCount = lanes.findIndex(({ isClient }) => !isClient);
  const lastClient = Math.max(0, clientCount - 1);
  const margin = clamp(height / (lanes.length - lastClient) / 2, MIN_BOTTOM_MARGIN, LANE_MARGIN);
  const room = height - LANE_MARGIN - margin;
  const evenGap = room / Math.max(1, lanes.length - 1);
  const gapCount = lanes.length - 1 - lastClient;
  const serversRoom = room - getClientsHeight(clientCount, evenGap);
  const gap = clamp(serversRoom / Math.max(1, gapCount), 0.5, MAX_LANE_GAP);
  const top = topInset + LANE_MARGIN + (serversRoom - gapCount * gap) / 2;
  const getY = (index: number): number =>
    top +
    getClientsHeight(Math.min(index + 1, clientCount), evenGap) +
    Math.max(0, index - lastClient) * gap;
  const ys = new Map(lanes.map(({ id }, index) => [id, getY(index)]));
  return { gap, bottom, yOf: (lane) => ys.get(lane) ?? 0 };
}

/**
 * Converts a d3 band scale to the timeline's lane positions, with each lane in the middle of its d3
 * band.
 */
export const toLaneScale = (bands: ScaleBand<number>, height: number): LaneScale => ({
  gap: bands.step(),
  bottom: height - AXIS_HEIGHT,
  yOf: (lane) => (bands(lane) ?? 0) + bands.bandwidth() / 2,
});

export function layoutLanes(
  lanes: readonly TimelineLane[],
  height: number,
  scale: LaneScale = createLaneScale(lanes, height),
): LaneLayout {
  return { ...scale, ys: lanes.map(({ id }) => scale.yOf(id)), axisY: height - AXIS_HEIGHT / 2 };
}

/**
 * Returns the line segment of a message's arrow. The arrow of a dropped message stops just short of
 * the receiver's lane.
 */
export function getArrowSegment(
  { from, to, status }: TimelineArrow,
  x1: number,
  x2: number,
  lanes: LaneLayout,
): Segment {
  const y1 = lanes.yOf(from);
  const y2 = lanes.yOf(to);
  const shortfall = status === 'dropped' ? Math.min(1.1, lanes.gap * 0.22) : 0;
  return { x1, y1, x2, y2: y2 - Math.sign(y2 - y1) * shortfall };
}

/** Returns the height, in em, of the arc that shows a message from a server to itself. */
export const getLoopHeight = ({ gap }: LaneLayout): number => Math.min(1.1, gap * 0.35);

/** The length of a vector. `Math.hypot` is several times slower, and a layout measures thousands. */
const getLength = (dx: number, dy: number): number => Math.sqrt(dx * dx + dy * dy);

export function getPointDistance({ x1, y1, x2, y2 }: Segment, { x, y }: Point): number {
  const dx = x2 - x1;
  const dy = y2 - y1;
  const projection = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1);
  const share = clamp(projection, 0, 1);
  return getLength(x1 + share * dx - x, y1 + share * dy - y);
}

/** The gap between a segment and a box; 0 if they cross. */
export function getBoxDistance(segment: Segment, box: Box): number {
  if (segmentCrossesBox(segment, box)) return 0;
  const right = box.x + box.width;
  const bottom = box.y + box.height;
  const fromEnd = (x: number, y: number): number =>
    getLength(x - clamp(x, box.x, right), y - clamp(y, box.y, bottom));
  const fromCorner = (x: number, y: number): number => getPointDistance(segment, { x, y });
  return Math.min(
    fromEnd(segment.x1, segment.y1),
    fromEnd(segment.x2, segment.y2),
    fromCorner(box.x, box.y),
    fromCorner(right, box.y),
    fromCorner(box.x, bottom),
    fromCorner(right, bottom),
  );
}
