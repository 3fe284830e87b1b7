import type { Size } from '../../../lib/geometry';
import { clamp } from '../../../lib/geometry';
import type { Density } from '../types';
import { type CenteredBox, centeredBoxesOverlap } from './geometry';
import { layoutGroups } from './layoutGroups';
import {
  type CardBox,
  CLIENT,
  CLIENT_ROW_HEIGHT,
  type ClientBox,
  MAX_ZOOM,
  MIN_ZOOM,
  type NodeCounts,
  type NodeLayout,
  placeClientsInRow,
} from './nodeLayout';
import { type CardShape, createCardShape, WIDE_CARD_WIDTH } from './textLayout';

/** Leaves room for outlines. */
const MARGIN = 0.85;
/** The shortest link that can show an arrow. */
const MIN_LINK_LENGTH = 1.6;
const MIN_CARD_GAP = 0.5;
/** Text grows only while the links stay this long. */
const COMFORTABLE_LINK_LENGTH = 3;
/** The share of the area that cards may cover. The sandbox needs more of it for messages. */
const MAX_COVERAGE: Readonly<Record<Density, number>> = { presentation: 0.41, compact: 0.3 };
/** Three servers have only three links, which need less room. */
const MAX_COVERAGE_OF_THREE = 0.37;
/** In a large area, the diagram grows until the cards cover this share. */
const ZOOMED_COVERAGE = 0.27;
/** It also keeps this width beside two cards, for the label of a message between them. */
const LABEL_ROOM: Readonly<Record<Density, number>> = { presentation: 13.5, compact: 10 };
const CARD_WIDTH = 13.4;
/** For a card with a single row. */
const SHORT_CARD_WIDTH = 11.6;
const MIN_WIDE_ZOOM = 1.1;
/** The text of a slide grows at least this much if it fits, and no larger than the caption. */
const SLIDE_ZOOM = { min: 1.112, max: 1.5 };
const MAX_ASPECT_RATIO = 3.4;

export const layoutNodes = (size: Size, counts: NodeCounts, density: Density): NodeLayout =>
  counts.groups?.length
    ? layoutGroups(size, counts.groups, counts.clients)
    : layoutRing(size, counts, density);

/** Uses the most detailed card that leaves room for messages. Shrinks the text only as a last resort. */
function layoutRing(size: Size, counts: NodeCounts, density: Density): NodeLayout {
  const { servers, cardLines } = counts;
  const full = createCardShape(CARD_WIDTH, cardLines);
  const wide = createCardShape(cardLines > 1 ? WIDE_CARD_WIDTH : SHORT_CARD_WIDTH, cardLines);
  const smallest = createCardShape(7.6, 1);
  const coverage = (card: Size) =>
    (servers * card.width * card.height) / (size.width * size.height);
  const maxCoverage = Math.max(MAX_COVERAGE[density], servers <= 3 ? MAX_COVERAGE_OF_THREE : 0);
  const roomy = coverage(wide) * MIN_WIDE_ZOOM ** 2 <= ZOOMED_COVERAGE ? wide : full;
  const isSlide = density === 'presentation';
  const { min, max } = isSlide ? SLIDE_ZOOM : { min: 0, max: MAX_ZOOM };
  const maxZoom = clamp(Math.sqrt(ZOOMED_COVERAGE / coverage(roomy)), min, max);
  // Most messages among five servers cross the middle, so neighbours can stand close.
  const [linkLength, abreast] = isSlide && servers === 5 ? [1, 3] : [COMFORTABLE_LINK_LENGTH, 2];
  for (let zoom = maxZoom; zoom > 1.05; zoom *= 0.95) {
    const layout = arrange(size, counts, roomy, zoom);
    const fitsLabel = layout.bounds.width >= abreast * roomy.width + LABEL_ROOM[density];
    if (fitsLabel && hasRoom(layout, linkLength)) return layout;
  }
  const cards = [
    full,
    createCardShape(CARD_WIDTH, 3),
    ...(isSlide ? [createCardShape(11.4, 3)] : []),
    // Tall cards suit a phone, but more than three leave no room between them.
    ...(servers <= 3 ? [createCardShape(9, cardLines + 2)] : []),
    createCardShape(CARD_WIDTH, 2),
    createCardShape(9, 3),
    createCardShape(CARD_WIDTH, 1),
    createCardShape(9, 2),
    createCardShape(9, 1),
  ].filter((card) => coverage(card) <= maxCoverage);
  const layouts = cards.map((card) => arrange(size, counts, card, 1));
  // In the sandbox, the many messages of a larger cluster matter more than a wide card.
  const gaps = density === 'compact' && servers > 3 ? [COMFORTABLE_LINK_LENGTH] : [];
  for (const gap of [...gaps, MIN_LINK_LENGTH]) {
    const layout = layouts.find((one) => hasRoom(one, gap));
    if (layout) return layout;
  }
  // Text on a slide must stay readable, even if that leaves only bent arrows.
  const tight = [8.3, smallest.width].map((width) =>
    arrange(size, counts, createCardShape(width, 1), 1),
  );
  const readable = isSlide && tight.find((one) => hasRoom(one, MIN_CARD_GAP));
  if (readable) return readable;
  for (let scale = 1; ; scale *= 0.93) {
    const layout = arrange(size, counts, smallest, scale);
    if (hasRoom(layout) || scale < MIN_ZOOM) return layout;
  }
}

function hasRoom({ servers, clients, bounds }: NodeLayout, gap = MIN_LINK_LENGTH): boolean {
  const boxes = [...servers, ...clients];
  return (
    servers.every(({ width, height }) => width < bounds.width && height < bounds.height) &&
    servers.every((a, i) => boxes.slice(i + 1).every((b) => !centeredBoxesOverlap(a, b, gap)))
  );
}

function arrange(size: Size, counts: NodeCounts, card: CardShape, zoom: number): NodeLayout {
  const bounds = { width: size.width / zoom, height: size.height / zoom };
  const width = Math.min(bounds.width - 2 * MARGIN, bounds.height * MAX_ASPECT_RATIO);
  // A ring of up to five servers leaves the top corners free for two clients.
  const usesCorners = counts.clients <= 2 && counts.servers <= 5;
  const rowHeight = usesCorners || counts.clients === 0 ? 0 : CLIENT_ROW_HEIGHT;
  const height = bounds.height - 2 * MARGIN - rowHeight;
  const ring = { x: bounds.width / 2, y: MARGIN + height / 2, width, height };
  return {
    zoom,
    bounds,
    groups: [],
    servers: placeOnRing(counts.servers, ring, card),
    clients: usesCorners
      ? placeInCorners(counts.clients, ring)
      : placeClientsInRow(counts.clients, bounds.width, bounds.height - CLIENT.height / 2 - 0.2),
  };
}

/** A ring stretched to touch all four sides of the area. The first server is at the top, but two stand side by side. */
export function placeOnRing(count: number, area: CenteredBox, card: CardShape): readonly CardBox[] {
  const { width, height } = card;
  const start = count === 2 ? Math.PI : -Math.PI / 2;
  const angles = Array.from({ length: count }, (_, i) => start - (i * 2 * Math.PI) / count);
  const xs = normalize(angles.map(Math.cos));
  // Where three cards do not fit side by side, five servers form three evenly spaced rows.
  const hasRows = count === 5 && area.width < 3 * width + 2 * MIN_LINK_LENGTH;
  const ys = normalize(angles.map(Math.sin)).map((y) => (hasRows ? Math.round(y) : y));
  const reach = Math.max(0, area.width - width) / 2;
  // In a narrow area, servers that face each other across the middle move apart.
  const minOffset = Math.min(reach, (width + 2 * MIN_LINK_LENGTH) / 2);
  return xs.map((x, i) => ({
    x: area.x + (Math.abs(x) < 0.01 ? 0 : Math.sign(x) * Math.max(minOffset, Math.abs(x) * reach)),
    y: area.y + ((ys[i] as number) * Math.max(0, area.height - height)) / 2,
    ...card,
  }));
}

/** Maps values to the range -1 to 1, or all to 0 if they are equal. */
function normalize(values: readonly number[]): readonly number[] {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return values.map((value) => (max - min < 0.01 ? 0 : (2 * (value - min)) / (max - min) - 1));
}

export function placeInCorners(count: number, ring: CenteredBox): readonly ClientBox[] {
  return Array.from({ length: count }, (_, i) => ({
    ...CLIENT,
    x: ring.x + (i - 0.5) * (ring.width - CLIENT.width),
    y: MARGIN + CLIENT.height / 2,
    first: i,
    last: i,
  }));
}
