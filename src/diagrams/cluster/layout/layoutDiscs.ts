/*
 * A ring of discs, for a cluster that stands beside its log. Each server has one line of text, on
 * the side that faces away from the ring:
 *
 *        needs 1 more
 *            (S1)
 *
 *      (S2)        (S3)
 *    promised    crashed
 */

import type { Size } from '../../../lib/geometry';
import { type CenteredBox, centeredBoxesOverlap, fitBox } from './geometry';
import { placeInCorners, placeOnRing } from './layoutNodes';
import {
  CLIENT,
  CLIENT_ROW_HEIGHT,
  MIN_ZOOM,
  type NodeCounts,
  type NodeLayout,
  placeClientsInRow,
} from './nodeLayout';
import { LINE_HEIGHT } from './textLayout';

const DISC = { width: 3, height: 3, lines: 0 };
/** Above and below the ring, a line holds "accepted 1.S1 a=x", and at its sides "promised 1.S1". */
const LINE_WIDTH = { end: 10.2, side: 7.2 };
/** Between a disc and its line, where a proposer's ring is drawn. */
const LINE_GAP = 0.4;
/** A line at the ring's side moves outwards, off the arrows to its neighbours. */
const SIDE_SHIFT = 2.7;
const MARGIN = 0.2;
const CLIENT_MARGIN = 0.85;
/** How much wider than high the ring may be, and the reverse. */
const MAX_STRETCH = { width: 1.5, height: 1.15 };
/** The shortest link that can show an arrow. */
const MIN_LINK_LENGTH = 1;

/** Shrinks the text only if the discs and lines would otherwise touch. */
export function layoutDiscs(size: Size, counts: NodeCounts): NodeLayout {
  for (let zoom = 1; ; zoom *= 0.93) {
    const layout = arrange(size, counts, zoom);
    if (hasRoom(layout) || zoom < MIN_ZOOM) return layout;
  }
}

function hasRoom({ servers, clients, lines = [] }: NodeLayout): boolean {
  const areApart = (boxes: readonly CenteredBox[], gap: number): boolean =>
    boxes.every((a, i) => boxes.slice(i + 1).every((b) => !centeredBoxesOverlap(a, b, gap)));
  return areApart(servers, MIN_LINK_LENGTH) && areApart([...servers, ...lines, ...clients], 0);
}

function arrange(size: Size, counts: NodeCounts, zoom: number): NodeLayout {
  const bounds = { width: size.width / zoom, height: size.height / zoom };
  const usesCorners = counts.clients <= 2;
  const area = { ...bounds, height: bounds.height - (usesCorners ? 0 : CLIENT_ROW_HEIGHT) };
  // Up to three servers have none at the ring's sides.
  const sideRoom = counts.servers > 3 ? LINE_WIDTH.side / 2 + SIDE_SHIFT : LINE_WIDTH.end / 2;
  const maxWidth = area.width - 2 * sideRoom + DISC.width;
  const maxHeight = area.height - 2 * (MARGIN + LINE_HEIGHT + LINE_GAP);
  const width = Math.min(maxWidth, MAX_STRETCH.width * maxHeight);
  const height = Math.min(maxHeight, MAX_STRETCH.height * maxWidth);
  const ring = { x: area.width / 2, y: area.height / 2, width, height };
  const servers = placeOnRing(counts.servers, ring, DISC);

  function placeLine({ x, y }: CenteredBox): CenteredBox {
    const down = y < ring.y - 0.01 ? -1 : 1;
    const outwards = Math.sign(Math.round(x - ring.x));
    const isAtEnd = Math.abs(y - ring.y) > (height - DISC.height) / 2 - 0.01;
    const isAtSide = !isAtEnd && counts.servers > 3;
    const size = { width: isAtSide ? LINE_WIDTH.side : LINE_WIDTH.end, height: LINE_HEIGHT };
    // Two lines at the same end of the ring meet in the middle.
    const overlap = Math.max(0, size.width / 2 + MARGIN - Math.abs(x - ring.x));
    const centre = {
      x: x + outwards * (isAtSide ? SIDE_SHIFT : overlap),
      y: y + down * ((DISC.height + LINE_HEIGHT) / 2 + LINE_GAP),
    };
    return fitBox(centre, size, bounds);
  }

  return {
    zoom,
    bounds,
    groups: [],
    servers,
    lines: servers.map(placeLine),
    clients: usesCorners
      ? placeInCorners(counts.clients, { ...ring, width: area.width - 2 * CLIENT_MARGIN })
      : placeClientsInRow(counts.clients, bounds.width, bounds.height - CLIENT.height / 2 - MARGIN),
  };
}
