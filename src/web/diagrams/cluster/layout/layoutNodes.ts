import { extent } from 'd3-array';
import type { Size } from '#lib/geometry';
import { clamp } from '#lib/geometry';
import type { Density } from '../types.ts';
import { type CenteredBox, centeredBoxesOverlap } from './geometry.ts';
import { layoutDiscs } from './layoutDiscs.ts';
import { layoutGroups } from './layoutGroups.ts';
import {
  type CardBox,
  CLIENT,
  CLIENT_ROW_HEIGHT,
  MARGIN,
  MAX_ZOOM,
  MIN_LINK_LENGTH,
  MIN_ZOOM,
  type NodeCounts,
  type NodeLayout,
  placeClientsInRow,
  placeInCorners,
  placeOnRing,
} from './nodeLayout.ts';
import { canSplitStraight } from './partitionLine.ts';
import { seatClients } from './seatClients.ts';
import { type CardShape, createCardShape, PADDINGS } from './textLayout.ts';

const MIN_CARD_GAP = 0.5;
/** The length that the links between cards should keep when the text grows or the ring is full. */
const COMFORTABLE_LINK_LENGTH = 3;
/** The share of a slide's area that cards may cover. */
const MAX_COVERAGE = 0.41;
/**
 * The share of a slide's area that the servers' cards should cover. In a large area, the diagram is
 * enlarged towards this share.
 */
const ZOOMED_COVERAGE = 0.27;
/** The width that stays free beside two cards, for the label of a message between them. */
const LABEL_ROOM = 13.5;
/** The least width of a slide's picture, counted in cards. It limits the zoom, so that further height goes to the arrows. */
const MIN_CARDS_ACROSS = 3.5;
const CARD_WIDTH = 13.4;
/** The width of a card that has room to say whether it counts promises or votes. */
const TALLY_CARD_WIDTH = 14.3;
/** The width of a card that also has room for a longer value in its heading. */
const WIDE_CARD_WIDTH = 15;
/** The width of a card with a single row. */
const SHORT_CARD_WIDTH = 11.6;
const MIN_WIDE_ZOOM = 1.1;
/** The limits of a slide's zoom. At the greatest, the diagram's text is as large as the caption. */
const SLIDE_ZOOM = { min: 1.112, max: 1.5 };
const MAX_ASPECT_RATIO = 3.4;
/**
 * The least gap between padded cards, with up to three servers and with more. A larger cluster
 * needs a smaller gap, because most of its messages cross the ring's middle.
 */
const PADDED_LINK_LENGTH = { few: 4.4, many: 2 };
/** How much the margin around the ring grows when the cards have full padding. */
const PADDED_MARGIN = 0.6;
/** The size of the sandbox's picture above which its text is enlarged. */
const SANDBOX_SIZE = { width: 51.9, height: 26 };
/** The width of the picture from which the text grows when the servers are discs. */
const DISCS_WIDTH = 55;
/** The greatest gaps between the sandbox's three cards. Further room becomes a margin. */
const TRIANGLE_GAP = { width: 19.6, height: 11.2 };
/** The least gap between the two rows of three cards, for a client and a partition's line. */
const MIN_TRIANGLE_HEIGHT = 7;
/** The paddings to try for the sandbox's cards, each with the spare height that it requires. */
const SANDBOX_PADDINGS = [
  { padding: 1.4, spareHeight: 9 },
  { padding: 1, spareHeight: 4 },
  { padding: 0.5, spareHeight: Number.NEGATIVE_INFINITY },
];
/** The greatest share of the sandbox's picture that more than three cards may cover. Their messages need the rest. */
const MAX_SANDBOX_COVERAGE = 0.21;
/** The least gap between two of the sandbox's cards side by side, for a short label. */
const MIN_SANDBOX_GAP = 7;
/** The height of the cluster's title, as in clusterDiagram.css. It does not grow with the zoom. */
const TITLE_HEIGHT = 2.3;

export function layoutNodes(size: Size, counts: NodeCounts, density: Density): NodeLayout {
  if (counts.hasTitle) {
    const below = { ...size, height: Math.max(1, size.height - TITLE_HEIGHT) };
    return addTitle(layoutNodes(below, { ...counts, hasTitle: false }, density));
  }
  const maxZoom = density === 'compact' ? MAX_ZOOM : SLIDE_ZOOM.max;
  if (counts.groups?.length) return layoutGroups(size, counts.groups, counts.clients, maxZoom);
  if (density === 'compact')
    return seatClients(layoutSandboxRing(size, counts), counts.homes ?? []);
  return addPadding(size, counts, layoutSlideRing(size, counts));
}

function addTitle({ zoom, bounds, servers, lines, clients, groups }: NodeLayout): NodeLayout {
  const height = TITLE_HEIGHT / zoom;
  const lower = <Box extends CenteredBox>(box: Box): Box => ({ ...box, y: box.y + height });
  return {
    zoom,
    bounds: { ...bounds, height: bounds.height + height },
    title: { x: bounds.width / 2, y: height / 2, width: bounds.width, height },
    servers: servers.map(lower),
    clients: clients.map(lower),
    groups: groups.map((group) => ({ ...lower(group), titleBox: lower(group.titleBox) })),
    ...(lines && { lines: lines.map(lower) }),
  };
}

/** Gives the cards the first of the paddings that leaves room for messages, without changing their rows or the size of the text. */
function addPadding(
  size: Size,
  counts: NodeCounts,
  tight: NodeLayout,
  paddings = PADDINGS,
): NodeLayout {
  const { width, lines } = tight.servers[0] as CardShape;
  // In a narrow picture, pills need all the room above and below the cards.
  if (tight.bounds.width < 2 * width + LABEL_ROOM) return tight;
  const linkLength = PADDED_LINK_LENGTH[counts.servers <= 3 ? 'few' : 'many'];
  const padded = paddings.map((padding) =>
    arrange(size, counts, createCardShape(width, lines, padding), tight.zoom),
  );
  // The usual partition of five servers cuts off the first two, and its line needs room too.
  const needsLine = counts.servers === 5 && canSplitStraight([0, 1], tight);
  const leavesRoom = (layout: NodeLayout): boolean =>
    hasRoom(layout) &&
    hasRoom({ ...layout, clients: [] }, linkLength) &&
    (!needsLine || canSplitStraight([0, 1], layout));
  return padded.find(leavesRoom) ?? tight;
}

/** Places the sandbox's servers on a ring: as cards if they fit at full size, otherwise as discs. */
function layoutSandboxRing(size: Size, counts: NodeCounts): NodeLayout {
  const growth = Math.min(size.width / SANDBOX_SIZE.width, size.height / SANDBOX_SIZE.height);
  const zoom = clamp(growth, 1, MAX_ZOOM);
  const width = size.width / zoom;
  const height = size.height / zoom;
  const fitsWideCards = width >= 2 * (TALLY_CARD_WIDTH + MARGIN) + LABEL_ROOM;
  const card = createCardShape(fitsWideCards ? TALLY_CARD_WIDTH : CARD_WIDTH, counts.cardLines);
  const layout = arrange(size, counts, card, zoom);
  const coverage = (counts.servers * card.width * card.height) / (width * height);
  const leavesRoom =
    counts.servers <= 3
      ? width >= 2 * (card.width + MARGIN) + MIN_SANDBOX_GAP && hasRoom(layout)
      : coverage <= MAX_SANDBOX_COVERAGE && hasRoom(layout, COMFORTABLE_LINK_LENGTH);
  if (!leavesRoom) return layoutDiscs(size, counts, clamp(size.width / DISCS_WIDTH, 1, zoom));
  const spareHeight = height - 2 * (card.height + MARGIN) - MIN_TRIANGLE_HEIGHT;
  const paddings = SANDBOX_PADDINGS.filter((one) => spareHeight >= one.spareHeight);
  const padded = addPadding(
    size,
    counts,
    layout,
    paddings.map(({ padding }) => padding),
  );
  const cards = counts.servers <= 3 ? drawTogether(padded.servers) : padded.servers;
  return { ...padded, servers: cards.map((one) => ({ ...one, isTrimmed: true })) };
}

/**
 * Moves a ring of up to three cards inwards from the picture's edges, until the gaps between the
 * cards are no larger than their arrows need.
 */
function drawTogether(cards: readonly CardBox[]): readonly CardBox[] {
  const card = cards[0] as CardBox;
  const [left = 0, right = 0] = extent(cards, ({ x }) => x);
  const [top = 0, bottom = 0] = extent(cards, ({ y }) => y);
  const height = Math.min(bottom - top, card.height + TRIANGLE_GAP.height);
  // In a low picture, the slanted links get their length from the width.
  const missingHeight = card.height + TRIANGLE_GAP.height - height;
  const width = Math.min(right - left, card.width + TRIANGLE_GAP.width + 2 * missingHeight);
  const ring = {
    x: (left + right) / 2,
    y: (top + bottom) / 2,
    width: width + card.width,
    height: height + card.height,
  };
  return placeOnRing(cards.length, ring, createCardShape(card.width, card.lines, card.padding));
}

/**
 * Places a slide's servers on a ring, with the most detailed card that leaves room for messages.
 * Shrinks the text only as a last resort.
 */
function layoutSlideRing(size: Size, counts: NodeCounts): NodeLayout {
  const { servers, cardLines } = counts;
  const full = createCardShape(CARD_WIDTH, cardLines);
  const wide = createCardShape(cardLines > 1 ? WIDE_CARD_WIDTH : SHORT_CARD_WIDTH, cardLines);
  const smallest = createCardShape(7.6, 1);
  const coverage = (card: Size) =>
    (servers * card.width * card.height) / (size.width * size.height);
  const roomy = coverage(wide) * MIN_WIDE_ZOOM ** 2 <= ZOOMED_COVERAGE ? wide : full;
  const { min, max } = SLIDE_ZOOM;
  const zoomByWidth = size.width / (MIN_CARDS_ACROSS * roomy.width);
  const maxZoom = clamp(
    Math.min(Math.sqrt(ZOOMED_COVERAGE / coverage(roomy)), zoomByWidth),
    min,
    max,
  );
  // Most messages among five servers cross the middle, so neighbours can stand close.
  const [linkLength, abreast] = servers === 5 ? [1, 3] : [COMFORTABLE_LINK_LENGTH, 2];
  for (let zoom = maxZoom; zoom > 1.05; zoom *= 0.95) {
    const layout = arrange(size, counts, roomy, zoom);
    const fitsLabel = layout.bounds.width >= abreast * roomy.width + LABEL_ROOM;
    if (fitsLabel && hasRoom(layout, linkLength)) return layout;
  }
  const cards = [
    full,
    createCardShape(CARD_WIDTH, 3),
    createCardShape(11.4, 3),
    // Tall cards suit a phone, but more than three leave no room between them.
    ...(servers <= 3 ? [createCardShape(9, cardLines + 2)] : []),
    createCardShape(CARD_WIDTH, 2),
    createCardShape(9, 3),
    createCardShape(CARD_WIDTH, 1),
    createCardShape(9, 2),
    createCardShape(9, 1),
  ].filter((card) => coverage(card) <= MAX_COVERAGE);
  const layouts = cards.map((card) => arrange(size, counts, card, 1));
  const fitting = layouts.find((one) => hasRoom(one));
  if (fitting) return fitting;
  // Text on a slide must stay readable, even if that leaves only bent arrows.
  const tight = [8.3, smallest.width].map((width) =>
    arrange(size, counts, createCardShape(width, 1), 1),
  );
  const readable = tight.find((one) => hasRoom(one, MIN_CARD_GAP));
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
  const margin = MARGIN + card.padding * PADDED_MARGIN;
  const width = Math.min(bounds.width - 2 * margin, bounds.height * MAX_ASPECT_RATIO);
  // A ring of up to five servers leaves the top corners free for two clients.
  const usesCorners = counts.clients <= 2 && counts.servers <= 5;
  const rowHeight = usesCorners || counts.clients === 0 ? 0 : CLIENT_ROW_HEIGHT;
  const height = bounds.height - 2 * margin - rowHeight;
  const ring = { x: bounds.width / 2, y: margin + height / 2, width, height };
  return {
    zoom,
    bounds,
    groups: [],
    servers: placeOnRing(counts.servers, ring, card),
    clients: usesCorners
      ? placeInCorners(counts.clients, ring)
      : placeClientsInRow(counts.clients, bounds.width, bounds.height - CLIENT.height / 2 - 0.4),
  };
}
