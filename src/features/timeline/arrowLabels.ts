import type { Bounds } from '../../lib/geometry';
import type { Micros } from '../../sim/time';
import { getBadgeWidthEm } from '../../ui/messageLabel';
import {
  type ArrowShape,
  getArrowSegments,
  getArrowShape,
  type MessageFlight,
} from './arrowGeometry';
import { formatArrowLabel, LABEL_FONT_SIZE } from './arrowLabelText';
import {
  type ArrowLabelOffset,
  type ArrowLabelRequest,
  getMovingLabelOffset,
  type LabelMetrics,
  placeLabels,
} from './labelPlacement';
import type { LaneLayout } from './lanes';
import { getMarkLabelWidth, type LabelledMark } from './markLabels';
import { getMarkScale } from './markScale';
import { START_PADDING_PX, type TimeScale, timeToX } from './timeScale';

const CHAR_WIDTH = 7.3;
const LINE_HEIGHT = 13;
/** With more messages in flight, their labels would cover each other. */
const MAX_IN_FLIGHT_LABELS = 30;
const PAUSE_ICON_WIDTH = 10;
/** In pixels. */
const MAX_LABEL_WIDTH = 200;
const END_OF_TIME = Number.MAX_SAFE_INTEGER;

/** The label position beside each arrowhead, by message id. */
export function placeArrowLabels(
  flights: readonly MessageFlight[],
  marks: readonly LabelledMark[],
  scale: TimeScale,
  lanes: LaneLayout,
  now: Micros,
  focus: number,
): ReadonlyMap<number, ArrowLabelOffset> {
  const metrics: LabelMetrics = {
    height: LINE_HEIGHT * lanes.textScale,
    iconRadius: lanes.iconSize / 2,
  };
  const arrows = new Map(flights.map((flight) => [flight, getCompleteArrow(flight, scale, lanes)]));
  const lines = [...arrows].flatMap(([{ message }, arrow]) => getArrowSegments(message.id, arrow));
  const ended = flights.filter(({ fate }) => fate !== 'underWay').toSorted(byEnd);
  const requests = ended.flatMap(
    (flight) => getLabelRequest(flight, arrows.get(flight), lanes, focus) ?? [],
  );
  const taken = [getBoxBeforeTimeZero(scale, lanes), ...marks.map((mark) => markBox(mark, lanes))];
  const flying = flights.filter(({ fate }) => fate === 'underWay').slice(0, MAX_IN_FLIGHT_LABELS);
  const heads = flying.map((flight) => ({
    id: flight.message.id,
    y: getArrowShape(flight, now, scale, lanes).head.y,
    place: getMovingLabelOffset(metrics, flight.heldAt === null ? 0 : PAUSE_ICON_WIDTH),
  }));
  const moving = dropOverlapping(heads, metrics.height).map(
    ({ id, place }): [number, ArrowLabelOffset] => [id, place],
  );
  return new Map([...placeLabels(requests, taken, lines, metrics), ...moving]);
}

/** This area is never visible, so a label that reached into it would be cut off. */
function getBoxBeforeTimeZero(scale: TimeScale, { height }: LaneLayout): Bounds {
  const right = timeToX(scale, 0) - START_PADDING_PX;
  return { left: right - MAX_LABEL_WIDTH, right, top: 0, bottom: height };
}

/**
 * All moving heads share the current time's x, so only vertical overlap matters. Older messages
 * take priority.
 */
function dropOverlapping<H extends { readonly y: number }>(
  heads: readonly H[],
  height: number,
): H[] {
  const kept: H[] = [];
  for (const head of heads) {
    if (kept.every(({ y }) => Math.abs(y - head.y) >= height * 0.85)) kept.push(head);
  }
  return kept;
}

/** Includes the part that has not been travelled yet. */
function getCompleteArrow(flight: MessageFlight, scale: TimeScale, lanes: LaneLayout): ArrowShape {
  const until = flight.fate === 'underWay' ? flight.arrivesAt : END_OF_TIME;
  return getArrowShape(flight, until, scale, lanes);
}

function byEnd(a: MessageFlight, b: MessageFlight): number {
  return (
    (a.message.endEventIndex ?? 0) - (b.message.endEventIndex ?? 0) || a.message.id - b.message.id
  );
}

function getLabelRequest(
  { message }: MessageFlight,
  arrow: ArrowShape | undefined,
  lanes: LaneLayout,
  focus: number,
): ArrowLabelRequest | null {
  if (!arrow) return null;
  const value = getBadgeWidthEm(message.message) * LABEL_FONT_SIZE;
  const width = (value + formatArrowLabel(message, focus).length * CHAR_WIDTH) * lanes.textScale;
  return { id: message.id, head: arrow.head, side: message.to >= message.from ? 1 : -1, width };
}

function markBox({ x: markX, y, offsetX, text }: LabelledMark, lanes: LaneLayout): Bounds {
  const size = getMarkScale(lanes.gap, lanes.textScale);
  const x = markX + offsetX;
  const labelWidth = text ? 10 * size + getMarkLabelWidth(text, lanes) : 0;
  return {
    left: x - 9 * size,
    right: x + 9 * size + labelWidth,
    top: y - 21 * size,
    bottom: y - 3 * size,
  };
}
