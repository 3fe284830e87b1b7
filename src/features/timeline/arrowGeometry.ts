import type { Point } from '../../lib/geometry';
import type { TracedMessage } from '../../session/selectors/runTrace';
import type { Micros } from '../../sim/time';
import { type LaneLayout, laneY } from './lanes';
import type { ArrowSegment } from './nearestSegment';
import { type TimeScale, timeToX } from './timeScale';

/** A message's flight as known at the cursor. */
export interface MessageFlight {
  readonly message: TracedMessage;
  readonly fate: TracedMessage['fate'];
  /** Null while it is in flight. */
  readonly endedAt: Micros | null;
  /** When it arrives, or would have arrived, without interference. */
  readonly arrivesAt: Micros;
  /** When it was put on hold; null if it is not held. */
  readonly heldAt: Micros | null;
}

export interface ArrowShape {
  /** Two points, or more if the message waits or is addressed to its sender. */
  readonly points: readonly Point[];
  readonly head: Point;
  /** The message's icon, a cross, or a cross at a wall (for a cut link). */
  readonly headKind: 'mark' | 'cross' | 'wall';
  /** False while the head still moves with the clock. */
  readonly complete: boolean;
}

/** The fraction of its route that a lost message travels. */
const LOST_PROGRESS = 0.45;
/**
 * In pixels: a cut link's wall is this far from the sender, and a deaf server's cross
 * `DEAF_DISTANCE` from the receiver.
 */
const WALL_DISTANCE = 16;
const DEAF_DISTANCE = 9;
/** A message that waits for a server stays this many pixels from its lane. */
const WAITING_DISTANCE = 9;

export function getArrowShape(
  flight: MessageFlight,
  now: Micros,
  scale: TimeScale,
  lanes: LaneLayout,
): ArrowShape {
  const { fate, endedAt, arrivesAt } = flight;
  const route = getRoute(flight, scale, lanes);
  if (fate === 'underWay') return getInFlightArrow(flight, now, scale, route);
  if (fate === 'received' || fate === 'crashed') {
    const points = pointsTo(route, 1, timeToX(scale, endedAt ?? arrivesAt));
    return arrow(points, fate === 'received' ? 'mark' : 'cross', true);
  }
  if (fate === 'dropped') {
    const fraction = clamp(progress(flight, endedAt ?? now), 0.1, 0.92);
    return arrow(pointsTo(route, fraction, timeToX(scale, endedAt ?? now)), 'cross', true);
  }
  return getLostArrow(flight, now, scale, route);
}

/** From one lane to another, or a loop below the sender's lane. */
interface Route {
  readonly start: Point;
  /** The vertical distance to the receiver's lane. `loopDepth` is 0 unless the route is a loop. */
  readonly deltaY: number;
  readonly loopDepth: number;
}

function getRoute(
  { message: { from, to, sentAt } }: MessageFlight,
  scale: TimeScale,
  lanes: LaneLayout,
): Route {
  const start = { x: timeToX(scale, sentAt), y: laneY(lanes, from) };
  const drop = laneY(lanes, to) - start.y;
  return { start, deltaY: drop, loopDepth: from === to ? getLoopDepth(lanes) : 0 };
}

/** How far a loop hangs below its lane. It stays clear of the next lane and of the axis. */
export const getLoopDepth = ({ gap, textScale }: LaneLayout): number =>
  Math.min(MAX_LOOP_DEPTH * textScale, gap > 0 ? gap * 0.42 : MAX_LOOP_DEPTH * textScale);

const MAX_LOOP_DEPTH = 15;
const LOOP_SEGMENTS = 16;

const getYAt = ({ start, deltaY, loopDepth }: Route, fraction: number): number =>
  start.y + fraction * deltaY + loopDepth * Math.sin(Math.PI * fraction);

/** The points along the first `fraction` of the route, ending at `x`. */
function pointsTo(route: Route, fraction: number, x: number): Point[] {
  const { start, loopDepth } = route;
  const chords = loopDepth === 0 ? 1 : Math.max(1, Math.ceil(fraction * LOOP_SEGMENTS));
  const rest = Array.from({ length: chords }, (_, i) => {
    const share = (i + 1) / chords;
    return { x: start.x + share * (x - start.x), y: getYAt(route, share * fraction) };
  });
  return [start, ...rest];
}

function arrow(
  points: readonly Point[],
  sign: ArrowShape['headKind'],
  complete: boolean,
): ArrowShape {
  return { points, head: points[points.length - 1] as Point, headKind: sign, complete };
}

/** The time until which the arrow grows; Infinity while it is in flight. */
export function getArrowEndTime(flight: MessageFlight, lanes: LaneLayout): Micros {
  const { message, fate, arrivesAt } = flight;
  if (fate === 'underWay') return Number.POSITIVE_INFINITY;
  if (fate === 'received' || fate === 'crashed' || fate === 'dropped') return message.sentAt;
  return (
    message.sentAt +
    getLossProgress(flight, laneY(lanes, message.to) - laneY(lanes, message.from)) *
      (arrivesAt - message.sentAt)
  );
}

function getInFlightArrow(
  flight: MessageFlight,
  now: Micros,
  scale: TimeScale,
  route: Route,
): ArrowShape {
  const { message, arrivesAt, heldAt } = flight;
  const stop = Math.min(heldAt ?? arrivesAt, arrivesAt);
  const until = Math.max(message.sentAt, Math.min(now, stop));
  const fraction = progress(flight, until);
  const points = pointsTo(route, fraction, timeToX(scale, until));
  if (now <= stop) return arrow(points, 'mark', false);
  const y = heldAt === null ? getWaitingY(route) : getYAt(route, fraction);
  const bend = { x: timeToX(scale, until), y };
  const before = points
    .slice(0, -1)
    .map((point, i) => (i > LOOP_SEGMENTS / 2 ? below(y, point) : point));
  return arrow([...before, bend, { x: timeToX(scale, now), y }], 'mark', false);
}

/** Just short of the receiver's lane. A message to oneself waits below the lane. */
function getWaitingY(route: Route): number {
  const { deltaY, loopDepth } = route;
  if (loopDepth > 0) return getYAt(route, 1) + Math.min(WAITING_DISTANCE, loopDepth);
  return getYAt(route, 1) - Math.sign(deltaY) * Math.min(WAITING_DISTANCE, Math.abs(deltaY));
}

/** A loop rises only to the height at which its message waits. */
const below = (y: number, point: Point): Point => ({ ...point, y: Math.max(y, point.y) });

function getLostArrow(
  flight: MessageFlight,
  now: Micros,
  scale: TimeScale,
  route: Route,
): ArrowShape {
  const { message, fate, arrivesAt } = flight;
  const limit = getLossProgress(flight, route.deltaY);
  const fraction = Math.min(limit, progress(flight, now));
  const complete = fraction >= limit;
  const sign = !complete ? 'mark' : fate === 'cut' ? 'wall' : 'cross';
  const x = route.start.x + (fraction * (arrivesAt - message.sentAt)) / scale.perPx;
  return arrow(pointsTo(route, fraction, x), sign, complete);
}

/** The fraction of its route travelled by a message that was lost when sent. */
function getLossProgress({ fate }: MessageFlight, drop: number): number {
  const route = Math.max(1, Math.abs(drop));
  if (fate === 'cut') return clamp(WALL_DISTANCE / route, 0.12, 0.4);
  if (fate === 'deaf') return clamp(1 - DEAF_DISTANCE / route, 0.5, 0.98);
  return LOST_PROGRESS;
}

function progress({ message, arrivesAt }: MessageFlight, at: Micros): number {
  const whole = arrivesAt - message.sentAt;
  return whole <= 0 ? 1 : clamp((at - message.sentAt) / whole, 0, 1);
}

export const getArrowSegments = (id: number, { points }: ArrowShape): ArrowSegment[] =>
  points.slice(1).map((to, i) => ({ id, from: points[i] as Point, to }));

export function pointsToSvgPath(points: readonly Point[]): string {
  return points
    .map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${roundToHundredths(x)} ${roundToHundredths(y)}`)
    .join('');
}

export const roundToHundredths = (value: number): number => Math.round(value * 100) / 100;

function clamp(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}
