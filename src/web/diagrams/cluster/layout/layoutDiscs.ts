/*
 * A ring of discs, for a cluster whose cards do not fit. Each server has one line of text, on the
 * side that faces away from the ring. In a narrow picture, that is above or below its disc.
 *
 *                  ●○○ has 1 vote
 *                       (S1)
 *
 *   promised 1.S1 (S2)        (S3) crashed
 */

import type { Size } from '#lib/geometry';
import { type CenteredBox, centeredBoxesOverlap, distance, fitBox, growBox } from './geometry.ts';
import {
  CLIENT,
  CLIENT_ROW_HEIGHT,
  type LineBox,
  MARGIN,
  MIN_ZOOM,
  type NodeCounts,
  type NodeLayout,
  placeClientsInRow,
  placeInCorners,
  placeOnRing,
} from './nodeLayout.ts';
import { LINE_HEIGHT } from './textLayout.ts';

/**
 * The diameters to try for the circle that represents a server, in em, largest first. They include
 * the ring drawn around the circle.
 */
const DIAMETERS = [5.8, 5.2, 4.6, 4, 3.5];
const SMALLEST_DIAMETER = 3;
const LINK_LENGTH = { comfortable: 5, least: 1.6 };
/**
 * The width of the line of text next to a server's circle, in em. `full` fits "accepted 1.S1 a=x",
 * and `short` fits "promised 1.S1".
 */
const LINE_WIDTH = { full: 10.5, short: 7.2 };
/**
 * The gap between a server's circle and its text, in em, for a wide and a narrow diagram. The wide
 * gap leaves space for the outline around a majority.
 */
const LINE_GAP = { wide: 0.7, narrow: 0.45 };
/**
 * How far to shift the text of a server on the left or right of the ring outwards, in em. This
 * applies in a narrow diagram, and keeps the text off the arrows to neighbouring servers.
 */
const SIDE_SHIFT = 2.7;
const EDGE_GAP = 0.4;
/**
 * The fraction of the diagram's height that stays empty under the ring of servers, to balance the
 * title above it.
 */
const FOOT_SHARE = 0.09;
/**
 * Limits how far the ring of servers is stretched. `width` is the largest ratio of width to height,
 * and `height` the largest ratio of height to width.
 */
const MAX_STRETCH = { width: 1.7, height: 1.1 };
/**
 * How far the two upper side servers in a ring of five are moved down, as a fraction of the ring's
 * height. This makes space for the line that shows a network partition.
 */
const SHOULDER_DROP = 0.04;
/**
 * The minimum diagram width, in em, at which each server's text is placed beside its circle instead
 * of above or below it.
 */
const WIDE_PICTURE = 43;

/**
 * Lays out the servers as a ring of circles, for a cluster whose cards do not fit. It shrinks first
 * the circles and then the text, until the links between servers are long enough.
 */
export function layoutDiscs(size: Size, counts: NodeCounts, maxZoom = 1): NodeLayout {
  for (const diameter of DIAMETERS) {
    const layout = arrange(size, counts, diameter, maxZoom);
    const isInProportion = 5.5 * diameter < layout.bounds.height;
    if (isInProportion && hasRoom(layout, LINK_LENGTH.comfortable)) return layout;
  }
  for (let zoom = maxZoom; ; zoom *= 0.95) {
    const layout = arrange(size, counts, SMALLEST_DIAMETER, zoom);
    if (hasRoom(layout, LINK_LENGTH.least) || zoom < MIN_ZOOM) return layout;
  }
}

function hasRoom({ servers, clients, lines = [] }: NodeLayout, linkLength: number): boolean {
  const boxes = [...servers, ...lines, ...clients];
  return (
    servers.every((a, i) =>
      servers.slice(i + 1).every((b) => distance(a, b) >= a.width + linkLength),
    ) && boxes.every((a, i) => boxes.slice(i + 1).every((b) => !centeredBoxesOverlap(a, b)))
  );
}

export function placeLineBeside({ x, y, width }: CenteredBox, side: number): LineBox {
  const offset = side * ((width + LINE_WIDTH.full) / 2 + LINE_GAP.wide);
  return { x: x + offset, y, width: LINE_WIDTH.full, height: LINE_HEIGHT, side };
}

function arrange(size: Size, counts: NodeCounts, diameter: number, zoom: number): NodeLayout {
  const bounds = { width: size.width / zoom, height: size.height / zoom };
  const isWide = bounds.width >= WIDE_PICTURE;
  const usesCorners = counts.clients <= 2;
  const gap = isWide ? LINE_GAP.wide : LINE_GAP.narrow;
  const lineRoom = LINE_HEIGHT + gap + EDGE_GAP;
  // A ring of up to three servers has no server at its left or right side.
  const overhang = counts.servers > 3 ? LINE_WIDTH.short / 2 + SIDE_SHIFT : LINE_WIDTH.full / 2;
  const sideRoom = isWide ? gap + LINE_WIDTH.full + MARGIN : overhang - diameter / 2 + EDGE_GAP;
  // With five servers, the bottom two have their text below them. That leaves space for a straight
  // partition line between any two neighbours.
  const hasLineBelow = !isWide || counts.servers % 2 === 0 || counts.servers === 5;
  const roomBelow =
    Math.max(hasLineBelow ? lineRoom : MARGIN, isWide ? FOOT_SHARE * bounds.height : 0) +
    (usesCorners ? 0 : CLIENT_ROW_HEIGHT);
  const maxWidth = bounds.width - 2 * sideRoom;
  const maxHeight = bounds.height - lineRoom - roomBelow;
  const ring = {
    x: bounds.width / 2,
    y: lineRoom + maxHeight / 2,
    width: Math.min(maxWidth, MAX_STRETCH.width * maxHeight),
    height: Math.min(maxHeight, MAX_STRETCH.height * maxWidth),
  };
  const disc = { width: diameter, height: diameter, lines: 0, padding: 0, isRound: true };
  const servers = placeOnRing(counts.servers, ring, disc).map((server, i) => {
    const isShoulder = isWide && counts.servers === 5 && (i === 1 || i === 4);
    return isShoulder ? { ...server, y: server.y + SHOULDER_DROP * ring.height } : server;
  });

  function placeLine({ x, y }: CenteredBox): LineBox {
    const outwards = Math.sign(Math.round(x - ring.x));
    const isAtEnd = Math.abs(y - ring.y) > (ring.height - diameter) / 2 - 0.01;
    const isAtBase = isAtEnd && y > ring.y && hasLineBelow;
    if (isWide && outwards !== 0 && !isAtBase) return placeLineBeside({ x, y, ...disc }, outwards);
    const isAtSide = !isAtEnd && counts.servers > 3;
    // In a small ring, the text goes below the circles, which leaves space above for a partition's
    // line.
    const isAbove = y < ring.y - 0.01 && (isAtEnd || counts.servers > 5);
    const down = isAbove ? -1 : 1;
    const size = { width: isAtSide ? LINE_WIDTH.short : LINE_WIDTH.full, height: LINE_HEIGHT };
    // Two texts at the top or bottom of the ring could overlap in the middle, so they move apart.
    const overlap = Math.max(0, (size.width + EDGE_GAP) / 2 - Math.abs(x - ring.x));
    const centre = {
      x: x + outwards * (isAtSide ? SIDE_SHIFT : overlap),
      y: y + down * ((diameter + LINE_HEIGHT) / 2 + gap),
    };
    return { ...fitBox(centre, size, bounds), side: 0 };
  }

  return {
    zoom,
    bounds,
    groups: [],
    servers,
    lines: servers.map(placeLine),
    clients: usesCorners
      ? placeInCorners(
          counts.clients,
          growBox({ x: ring.x, y: bounds.height / 2, ...bounds }, -MARGIN),
        )
      : placeClientsInRow(
          counts.clients,
          bounds.width,
          bounds.height - CLIENT.height / 2 - EDGE_GAP,
        ),
  };
}
