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
/** Room for a note above the first lane and below the last. */
export const LANE_MARGIN = 1.75;
/** Room for a message's label below the last lane, where it covers no arrow. */
export const MIN_BOTTOM_MARGIN = 1.5;

export const getPartWidth = ({ text, kind }: LabelPart): number =>
  getTextWidth(text) + (kind === 'value' ? 2 * BADGE_PADDING : 0);

export const getLabelWidth = (label: Label): number =>
  label.reduce((sum, part) => sum + getPartWidth(part) + PART_GAP, 2 * LABEL_PADDING - PART_GAP);

export interface LaneScale {
  /** The distance between two servers' lanes. */
  readonly gap: number;
  /** Where the panels end, and the axis begins. */
  readonly bottom: number;
  yOf(lane: number): number;
}

export interface LaneLayout extends LaneScale {
  /** The y position of each lane, from top to bottom. */
  readonly ys: readonly number[];
  /** The middle of the axis's text. */
  readonly axisY: number;
}

/** The size of a plot without lanes that suits the smallest text. Each lane adds `BASE_LANE_HEIGHT`. */
const BASE_SIZE = { width: 48, height: 3 };
const BASE_LANE_HEIGHT = 3.8;

/** How much larger than the smallest size the text can be in a box, from 1 to `max`. */
function getTextScale({ width, height }: Size, laneCount: number, max: number): number {
  const neededHeight = BASE_SIZE.height + laneCount * BASE_LANE_HEIGHT;
  // Half of the free space goes to larger text, and half to more events.
  const scale = Math.min(Math.sqrt(width / BASE_SIZE.width), height / neededHeight, max);
  return Math.max(1, Math.round(scale * 20) / 20);
}

const NAME_SCALE = 1.15;
/** The width from which a picture outside slides gives the servers' discs a wider margin. */
const WIDE_PLOT = 60;
const NAME_MARGIN = { narrow: 0.8, wide: 1.1 };
const MAX_TEXT_SCALE = { presentation: 1.25, compact: 1.6 };

/**
 * The size of the timeline's text in px, and the widths of the lanes' names and of the plot in em.
 * `box` is in px, with the smallest allowed text size as its `em`. `pictureWidth` is in em and
 * includes the log, so that the discs keep their size as the log grows.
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

/** The distance from the first client's lane to the last client's. */
export const getClientsHeight = (clientCount: number, gap: number): number =>
  Math.max(0, clientCount - 1) * Math.min(CLIENT_GAP, gap);

/** Lanes that fill the height, for a timeline that shares them with no other diagram. */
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

/** Converts a d3 band scale to lanes, with one through the middle of each of its bands. */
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

/** The line of a message's arrow. A dropped one stops just short of its receiver's lane. */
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

/** The height of the arc of a message to oneself. */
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
