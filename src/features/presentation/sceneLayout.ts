import type { Box, Point, Size } from '../../lib/geometry';

/**
 * `wide`: the cluster alone. `half`: beside the log. On a phone in portrait, `tall` is alone and
 * `low` is above the log.
 */
export type SceneShape = 'wide' | 'half' | 'tall' | 'low';

export interface PresentationScene {
  readonly size: Size;
  readonly card: Size;
  /** S1 comes first and is at the top. */
  readonly servers: readonly Point[];
  readonly clerks: readonly Point[];
  readonly clerk: Size;
  /** On a phone in portrait, a message's value goes below its name. */
  readonly isNarrow: boolean;
}

const SCENE_SIZES: Readonly<Record<SceneShape, Size>> = {
  wide: { width: 1184, height: 446 },
  half: { width: 720, height: 446 },
  tall: { width: 358, height: 540 },
  low: { width: 358, height: 350 },
};

/** Leaves room for a message between two cards side by side on a phone. */
const PORTRAIT_CARD: Size = { width: 128, height: 152 };

/** Card sizes by maximum server count. The first one of which two rows fit is used. */
const CARD_SIZES: Readonly<Record<SceneShape, readonly (readonly [servers: number, Size])[]>> = {
  wide: [
    [3, { width: 292, height: 148 }],
    [6, { width: 268, height: 126 }],
    [9, { width: 176, height: 92 }],
  ],
  half: [
    [3, { width: 262, height: 130 }],
    [6, { width: 218, height: 116 }],
    [9, { width: 140, height: 74 }],
  ],
  tall: [
    [3, PORTRAIT_CARD],
    [6, { width: 160, height: 122 }],
    [9, { width: 112, height: 84 }],
  ],
  low: [
    [3, PORTRAIT_CARD],
    // Shorter, to leave room for clerks.
    [3, { ...PORTRAIT_CARD, height: 138 }],
    [6, { width: 116, height: 92 }],
    [9, { width: 84, height: 70 }],
  ],
};

/** Keeps three servers from spreading over the full width. */
const MAX_RING_WIDTH = 1000;
const CLERK_ROW_HEIGHT = 56;

export function layoutPresentationScene(
  shape: SceneShape,
  servers: number,
  clerks: number,
): PresentationScene {
  const size = SCENE_SIZES[shape];
  const isNarrow = size.width < 400;
  const clerk = isNarrow ? { width: 48, height: 28 } : { width: 64, height: 36 };
  const height = size.height - (clerks > 0 ? CLERK_ROW_HEIGHT : 0);
  const [, card] = CARD_SIZES[shape].find(
    ([max, one]) => servers <= max && 2 * one.height <= height,
  ) as readonly [number, Size];
  return {
    size,
    card,
    isNarrow,
    servers: getServerPositions(servers, { width: size.width, height }, card),
    clerk,
    clerks: Array.from({ length: clerks }, (_, i) => ({
      x: (size.width * (i + 1)) / (clerks + 1),
      y: size.height - clerk.height / 2,
    })),
  };
}

/** A ring, or rows if the cards would overlap. */
function getServerPositions(servers: number, room: Size, card: Size): readonly Point[] {
  const ring = layoutRing(servers, room, card);
  const isCrowded = ring.some((a, i) =>
    ring
      .slice(i + 1)
      .some((b) => Math.abs(a.x - b.x) < card.width && Math.abs(a.y - b.y) < card.height),
  );
  return isCrowded ? layoutRows(servers, room, card) : ring;
}

function layoutRows(servers: number, { width, height }: Size, card: Size): readonly Point[] {
  const across = Math.floor(width / card.width);
  const rows = Math.ceil(servers / across);
  return Array.from({ length: servers }, (_, i) => {
    const row = Math.floor(i / across);
    const inRow = Math.min(across, servers - row * across);
    const y = rows === 1 ? 0.5 : row / (rows - 1);
    return {
      x: (width * ((i % across) + 0.5)) / inRow,
      y: card.height / 2 + y * (height - card.height),
    };
  });
}

/** A ring stretched to touch all four sides. */
function layoutRing(servers: number, { width, height }: Size, card: Size): readonly Point[] {
  const angles = Array.from(
    { length: servers },
    (_, i) => -Math.PI / 2 - (i * 2 * Math.PI) / servers,
  );
  const ring = angles.map((angle) => ({ x: Math.cos(angle), y: Math.sin(angle) }));
  const room = Math.min(width, MAX_RING_WIDTH) - card.width;
  const across = normalize(ring.map(({ x }) => x));
  const down = normalize(ring.map(({ y }) => y));
  return ring.map((_, i) => ({
    x: width / 2 + ((across[i] as number) - 0.5) * room,
    y: card.height / 2 + (down[i] as number) * (height - card.height),
  }));
}

/** Maps values to the range 0 to 1, or all to 0.5 if they are equal. */
function normalize(values: readonly number[]): readonly number[] {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (max - min < 0.01 ? 0.5 : (value - min) / (max - min)));
}

/** The corners of the boxes' convex hull, in order. */
export function getConvexHull(boxes: readonly Box[]): readonly Point[] {
  const corners = boxes
    .flatMap(({ x, y, width, height }) =>
      [-0.5, 0.5].flatMap((across) =>
        [-0.5, 0.5].map((down) => ({ x: x + across * width, y: y + down * height })),
      ),
    )
    .sort((a, b) => a.x - b.x || a.y - b.y);
  const half = (points: readonly Point[]) => {
    const chain: Point[] = [];
    for (const point of points) {
      while (
        chain.length > 1 &&
        crossProduct(chain.at(-2) as Point, chain.at(-1) as Point, point) <= 0
      )
        chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  };
  return [...half(corners), ...half(corners.toReversed())];
}

const crossProduct = (a: Point, b: Point, c: Point): number =>
  (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

/** An in-flight message that is parked between its endpoints. */
export interface RestingMessage {
  readonly id: number;
  readonly from: Box;
  readonly to: Box;
  readonly label: Size;
}

/** `overlaps` is set if there was no free position. */
type Placement = Box & { readonly overlaps?: true };

const GAP = 8;
/** The grid size of the search for a free position. */
const SEARCH_STEP = 12;

/**
 * Parks each message as close to the middle of its route as possible, without overlapping servers
 * or other messages. Earlier messages keep their positions when more are added.
 */
export function placeRestingMessages(
  messages: readonly RestingMessage[],
  obstacles: readonly Box[],
  size: Size,
): ReadonlyMap<number, Placement> {
  const taken = [...obstacles];
  return new Map(
    messages.map(({ id, from, to, label }) => {
      const isToSelf = from.x === to.x && from.y === to.y;
      const preferred = {
        ...(isToSelf ? getSelfMessagePosition(from, label) : halfway(from, to)),
        ...label,
      };
      const found = nearestFree(preferred, taken, size);
      taken.push(found);
      return [id, found];
    }),
  );
}

function nearestFree(preferred: Box, taken: readonly Box[], { width, height }: Size): Placement {
  let best: Placement = { ...preferred, overlaps: true };
  let nearest = Number.POSITIVE_INFINITY;
  const [across, down] = [preferred.width / 2, preferred.height / 2];
  const xs = getCandidateCoordinates(preferred.x, across, width - across);
  for (const y of getCandidateCoordinates(preferred.y, down, height - down)) {
    for (const x of xs) {
      const away = Math.hypot(x - preferred.x, y - preferred.y);
      if (away >= nearest) continue;
      const box = { ...preferred, x, y };
      if (taken.some((other) => boxesOverlap(box, other))) continue;
      [best, nearest] = [box, away];
    }
  }
  return best;
}

/** Steps from `preferred` in both directions, within the bounds. */
function getCandidateCoordinates(preferred: number, min: number, max: number): readonly number[] {
  const places: number[] = [];
  const first = Math.min(max, Math.max(min, preferred));
  for (let place = first; place <= max; place += SEARCH_STEP) places.push(place);
  for (let place = first - SEARCH_STEP; place >= min; place -= SEARCH_STEP) places.push(place);
  return places;
}

/** A message to oneself sits above its server, or below if the server is at the top. */
function getSelfMessagePosition(box: Box, label: Size): Point {
  const away = (box.height + label.height) / 2 + GAP;
  return { x: box.x, y: box.y - away < label.height / 2 ? box.y + away : box.y - away };
}

/** The middle of the gap between two boxes. */
function halfway(from: Box, to: Box): Point {
  const [a, b] = [getBoxEdgePoint(from, to), getBoxEdgePoint(to, from)];
  return { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
}

/** Where the line from a box's centre towards a point leaves the box. */
export function getBoxEdgePoint(box: Box, towards: Point): Point {
  const [dx, dy] = [towards.x - box.x, towards.y - box.y];
  const share = Math.min(
    box.width / 2 / Math.max(1e-6, Math.abs(dx)),
    box.height / 2 / Math.max(1e-6, Math.abs(dy)),
    1,
  );
  return { x: box.x + dx * share, y: box.y + dy * share };
}

export function boxesOverlap(a: Box, b: Box): boolean {
  return (
    Math.abs(a.x - b.x) < (a.width + b.width) / 2 + GAP - 0.5 &&
    Math.abs(a.y - b.y) < (a.height + b.height) / 2 + GAP - 0.5
  );
}

/**
 * A message's position and opacity when `share` (0 to 1) of an event's animation has played. The
 * incoming message arrives in the first half, and the messages it causes leave in the second.
 */
export function getMessageAnimationFrame(
  phase: 'sent' | 'resting' | 'ending' | 'lost',
  { from, restBefore, rest, to }: Readonly<Record<'from' | 'restBefore' | 'rest' | 'to', Point>>,
  share: number,
): Point & { readonly opacity: number } {
  if (phase === 'resting' || phase === 'lost')
    return { ...interpolate(restBefore, rest, smoothstep(share)), opacity: 1 };
  if (phase === 'ending') {
    const done = smoothstep(Math.min(1, share * 2));
    return { ...interpolate(restBefore, to, done), opacity: 1 - Math.max(0, done * 5 - 4) };
  }
  const done = smoothstep(Math.max(0, share * 2 - 1));
  return { ...interpolate(from, rest, done), opacity: Math.min(1, done * 5) };
}

const smoothstep = (share: number): number => share * share * (3 - 2 * share);

const interpolate = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});
