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
/**
 * The minimum gap between server cards, in em, that must remain when the text is enlarged or the
 * ring has many servers.
 */
const COMFORTABLE_LINK_LENGTH = 3;
/** The largest fraction of the diagram's area that the servers' cards may cover on a slide. */
const MAX_COVERAGE = 0.41;
/**
 * The fraction of the diagram's area that the servers' cards should ideally cover on a slide. In a
 * large area, the diagram is enlarged towards this fraction.
 */
const ZOOMED_COVERAGE = 0.27;
/**
 * The width, in em, to keep free between two server cards for the label of a message between them.
 */
const LABEL_ROOM = 13.5;
/**
 * The minimum width of the diagram on a slide, measured in card widths. It limits the zoom, so that
 * extra height lengthens the arrows instead of enlarging the cards.
 */
const MIN_CARDS_ACROSS = 3.5;
const CARD_WIDTH = 13.4;
/**
 * The width, in em, that a server's card needs to label a proposer's count of replies as promises
 * or as votes.
 */
const TALLY_CARD_WIDTH = 14.3;
/**
 * The width, in em, of a server card that is wide enough for both a labelled vote count and a
 * longer value in its heading.
 */
const WIDE_CARD_WIDTH = 15;
/** The width, in em, of a server card that has only one row. */
const SHORT_CARD_WIDTH = 11.6;
const MIN_WIDE_ZOOM = 1.1;
/**
 * The range of zoom factors for the diagram on a slide. At the maximum, the diagram's text is as
 * large as the slide's caption.
 */
const SLIDE_ZOOM = { min: 1.112, max: 1.5 };
const MAX_ASPECT_RATIO = 3.4;
/**
 * The minimum gap between padded server cards, in em: `few` for up to three servers and `many` for
 * more. A larger cluster needs a smaller gap, because most of its messages cross the middle of the
 * ring.
 */
const PADDED_LINK_LENGTH = { few: 4.4, many: 2 };
/**
 * How much the margin around the ring of servers grows when their cards have full padding, in em.
 */
const PADDED_MARGIN = 0.6;
/** The size of the sandbox's cluster diagram, in em, above which its text is enlarged. */
const SANDBOX_SIZE = { width: 51.9, height: 26 };
/**
 * The diagram width, in em, above which the text is enlarged when the servers are drawn as circles.
 */
const DISCS_WIDTH = 55;
/**
 * The maximum gaps between the cards of a three-server cluster in the sandbox, in em. Any remaining
 * space becomes a margin.
 */
const TRIANGLE_GAP = { width: 19.6, height: 11.2 };
/**
 * The minimum vertical gap between the top card and the two bottom cards of a three-server cluster,
 * in em. It has to fit a client and the line that shows a partition.
 */
const MIN_TRIANGLE_HEIGHT = 7;
/**
 * The paddings to try for server cards in the sandbox, each with the spare diagram height that it
 * requires.
 */
const SANDBOX_PADDINGS = [
  { padding: 1.4, spareHeight: 9 },
  { padding: 1, spareHeight: 4 },
  { padding: 0.5, spareHeight: Number.NEGATIVE_INFINITY },
];
/**
 * The largest fraction of the sandbox's diagram that the cards may cover when there are more than
 * three servers. The remaining area is needed for their messages.
 */
const MAX_SANDBOX_COVERAGE = 0.21;
/**
 * The minimum gap between two side-by-side server cards in the sandbox, in em. It fits a short
 * message label.
 */
const MIN_SANDBOX_GAP = 7;
/**
 * The height of the cluster diagram's title, in em, which must match clusterDiagram.css. It does
 * not grow with the zoom.
 */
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

/**
 * Returns the layout with padding added to its server cards, using the first of `paddings` that
 * leaves enough space for messages. The cards' rows and the text size do not change. Returns
 * `tight` if no padding fits.
 */
function addPadding(
  size: Size,
  counts: NodeCounts,
  tight: NodeLayout,
  paddings = PADDINGS,
): NodeLayout {
  const { width, lines } = tight.servers[0] as CardShape;
  // In a narrow diagram, message labels need all the space above and below the cards.
  if (tight.bounds.width < 2 * width + LABEL_ROOM) return tight;
  const linkLength = PADDED_LINK_LENGTH[counts.servers <= 3 ? 'few' : 'many'];
  const padded = paddings.map((padding) =>
    arrange(size, counts, createCardShape(width, lines, padding), tight.zoom),
  );
  // The usual partition of five servers cuts off the first two, and its line needs space too.
  const needsLine = counts.servers === 5 && canSplitStraight([0, 1], tight);
  const leavesRoom = (layout: NodeLayout): boolean =>
    hasRoom(layout) &&
    hasRoom({ ...layout, clients: [] }, linkLength) &&
    (!needsLine || canSplitStraight([0, 1], layout));
  return padded.find(leavesRoom) ?? tight;
}

/**
 * Lays out the sandbox's servers on a ring. They are drawn as cards if the cards fit at full size,
 * and otherwise as circles.
 */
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
 * Moves a ring of up to three server cards inwards from the diagram's edges, until the gaps between
 * the cards are no larger than their arrows need.
 */
function drawTogether(cards: readonly CardBox[]): readonly CardBox[] {
  const card = cards[0] as CardBox;
  const [left = 0, right = 0] = extent(cards, ({ x }) => x);
  const [top = 0, bottom = 0] = extent(cards, ({ y }) => y);
  const height = Math.min(bottom - top, card.height + TRIANGLE_GAP.height);
  // If the diagram is not tall enough, widen the ring so that the slanted links keep their length.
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
 * Lays out a slide's servers on a ring, using the most detailed card that leaves space for
 * messages. The text shrinks only as a last resort.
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
  // Most messages among five servers cross the middle, so neighbours can be close together.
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
    // Tall cards suit a phone, but more than three leave no space between them.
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
