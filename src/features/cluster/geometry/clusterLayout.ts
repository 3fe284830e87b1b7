import type { Point, Size } from '../../../lib/geometry';
import type { Address } from '../../../sim/address';
import { type ClerkSpot, layoutClerkRow } from './clerkRow';
import { getRingOrder, type PartitionSides } from './partitionSides';
import { getRingPositions } from './ring';
import {
  addVectors,
  areBoxesApart,
  centroid,
  normalizeVector,
  scaleVector,
  subtractVectors,
} from './vectors';

/** The size and level of detail of the server cards. */
export interface CardShape extends Size {
  readonly kind: 'full' | 'medium' | 'compact' | 'chip';
  /** Text size relative to the theme's. */
  readonly zoom: number;
  /** Adds a row of buttons below the registers, for devices without hover. */
  readonly hasActionRow: boolean;
  /** On a short canvas, the ring is flattened towards two rows. */
  readonly flat: boolean;
}

/** The positions of all servers and clerks. Depends only on `ClusterLayoutOptions`. */
export interface ClusterLayout {
  readonly canvas: Size;
  readonly card: CardShape;
  /** Card centres, indexed by server address minus 1. */
  readonly centers: readonly Point[];
  /** Card centres when there is no partition. */
  readonly homes: readonly Point[];
  /** The y coordinate of the clerk row below the ring. */
  readonly clerkRowY: number;
  readonly clerkSpots: readonly ClerkSpot[];
  /** Clerk centres, starting with C1. */
  readonly clerks: readonly Point[];
  readonly clerk: Size;
  /** The centre of the ring. */
  readonly hub: Point;
  readonly ringOrder: readonly Address[];
  readonly sides: PartitionSides;
}

export interface ClusterLayoutOptions {
  readonly count: number;
  readonly clerks: number;
  /** The first clerk to show individually when not all fit. */
  readonly firstClerk: number;
  readonly canvas: Size;
  /** The theme's text scale. */
  readonly scale: number;
  readonly sides: PartitionSides;
  readonly touch: boolean;
}

/** Space around the ring. The sides of a partition move into it when they separate. */
const MARGIN = 11;
const PARTITION_OFFSET = 9;
const FLATTENING = 0.3;
const TOOLS_HEIGHT = 28;
const CLERK_ROW_HEIGHT = 28;
const CLERK_WIDTH = 34;

export function computeClusterLayout(options: ClusterLayoutOptions): ClusterLayout {
  const { count, canvas, sides, scale } = options;
  const row = options.clerks > 0 ? CLERK_ROW_HEIGHT * scale : 0;
  const request = { ...options, canvas: { width: canvas.width, height: canvas.height - row } };
  const card = chooseCardShape(request);
  const homes = getRingCenters(count, request.canvas, card);
  const hub = centroid(homes);
  const seats = getRingOrder(count, sides);
  const seated = homes.map((_, i) => homes[seats.indexOf(i + 1)] ?? hub);
  const middles = separateSides(seated, hub, sides);
  const clerk = { width: CLERK_WIDTH * scale, height: (CLERK_ROW_HEIGHT - 6) * scale };
  const clerkRow = canvas.height - row / 2 - 2;
  const stands = getClerkSpots(options);
  const clerks = stands.flatMap(({ x, first, last }) =>
    Array<Point>(last - first + 1).fill({ x, y: clerkRow }),
  );
  return {
    canvas,
    card,
    homes,
    hub,
    ringOrder: seats,
    sides,
    centers: middles,
    clerkRowY: clerkRow,
    clerkSpots: stands,
    clerks,
    clerk,
  };
}

function getClerkSpots({
  clerks,
  firstClerk,
  canvas,
  scale,
}: ClusterLayoutOptions): readonly ClerkSpot[] {
  const stands = layoutClerkRow(clerks, firstClerk, canvas.width / scale);
  return stands.map((spot) => ({ ...spot, x: spot.x * scale }));
}

function getRingCenters(count: number, { width, height }: Size, card: CardShape): readonly Point[] {
  const [rx, ry] = [(width - card.width) / 2 - MARGIN, (height - card.height) / 2 - MARGIN];
  return getRingPositions(count).map(({ x, y }) => {
    const level = card.flat ? Math.sign(y) * Math.abs(y) ** FLATTENING : y;
    return { x: width / 2 + x * rx, y: height / 2 + level * ry };
  });
}

function separateSides(
  middles: readonly Point[],
  hub: Point,
  sides: PartitionSides,
): readonly Point[] {
  if (!sides) return middles;
  return middles.map((center, i) => {
    const side = sides.find((members) => members.includes(i + 1)) ?? [];
    const sideCenter = centroid(side.flatMap((server) => middles[server - 1] ?? []));
    return addVectors(
      center,
      scaleVector(normalizeVector(subtractVectors(sideCenter, hub)), PARTITION_OFFSET),
    );
  });
}

// ---- Card size ----

interface CardPreset {
  readonly kind: CardShape['kind'];
  readonly width: number;
  readonly height: number;
  /** The fraction of the canvas that cards may cover; the rest is left for messages. */
  readonly maxCoverage: number;
  /** Minimum distance between two cards. */
  readonly gap: number;
}

const LARGE: CardPreset = { kind: 'full', width: 130, height: 76, maxCoverage: 0.3, gap: 8 };
const FULL: CardPreset = { ...LARGE, maxCoverage: 0.31 };
const MEDIUM: CardPreset = { kind: 'medium', width: 118, height: 76, maxCoverage: 0.36, gap: 8 };
const COMPACT: CardPreset = { kind: 'compact', width: 92, height: 73, maxCoverage: 0.5, gap: 5 };
const NARROW: CardPreset = { kind: 'compact', width: 80, height: 70, maxCoverage: 1, gap: 2 };
/** Chips have room for only the most important register. */
const WIDE_CHIP: CardPreset = { kind: 'chip', width: 110, height: 40, maxCoverage: 0.5, gap: 5 };
const CHIP: CardPreset = { kind: 'chip', width: 79, height: 40, maxCoverage: 1, gap: 2 };
/** Nine of these fit on a small desktop screen. */
const SMALL_CHIP: CardPreset = { kind: 'chip', width: 71, height: 40, maxCoverage: 1, gap: 2 };

const LARGER_ZOOMS = [2, 1.75, 1.5, 1.35, 1.2, 1.1];

type Candidate = CardShape & Pick<CardPreset, 'maxCoverage' | 'gap'>;

/** The largest card shape that fits, or else the smallest readable one. */
function chooseCardShape(request: ClusterLayoutOptions): CardShape {
  const candidates = getCandidateShapes(request);
  const fitting = candidates.find((candidate) => hasRoom(request, candidate));
  const {
    maxCoverage: _,
    gap: __,
    ...shape
  } = fitting ?? (candidates[candidates.length - 1] as Candidate);
  return shape;
}

function getCandidateShapes({ scale, touch }: ClusterLayoutOptions): readonly Candidate[] {
  // A theme with larger text may shrink to the normal text size.
  const smallest = 1 / scale;
  const zoomed: readonly [CardPreset, number][] = [
    ...LARGER_ZOOMS.map((zoom): [CardPreset, number] => [LARGE, zoom]),
    [FULL, 1],
    [MEDIUM, 1],
    [COMPACT, 1],
    [MEDIUM, smallest],
    [COMPACT, smallest],
  ];
  const shapes = (tools: boolean) =>
    zoomed.map(([preset, zoom]) => scalePreset(preset, zoom, scale, tools));
  const narrow = scalePreset(NARROW, smallest, scale, false);
  const compact = scalePreset(COMPACT, smallest, scale, false);
  const chips = [WIDE_CHIP, CHIP, SMALL_CHIP].map((chip) =>
    scalePreset(chip, smallest, scale, false),
  );
  const flat = (shape: Candidate) => ({ ...shape, flat: true });
  return [
    ...(touch ? shapes(true) : []),
    ...shapes(false),
    narrow,
    flat(compact),
    flat(narrow),
    ...chips.flatMap((chip) => [chip, flat(chip)]),
  ];
}

function scalePreset(preset: CardPreset, zoom: number, scale: number, tools: boolean): Candidate {
  const { kind, width, height, maxCoverage, gap } = preset;
  const k = zoom * scale;
  const row = tools ? TOOLS_HEIGHT : 0;
  return {
    kind,
    maxCoverage,
    gap,
    zoom,
    hasActionRow: tools,
    flat: false,
    width: Math.round(width * k),
    height: Math.round(height * k) + row,
  };
}

function hasRoom({ count, canvas }: ClusterLayoutOptions, card: Candidate): boolean {
  const bodyHeight = card.height - (card.hasActionRow ? TOOLS_HEIGHT : 0);
  if (card.width * bodyHeight * count > canvas.width * canvas.height * card.maxCoverage)
    return false;
  if (card.width + 2 * MARGIN > canvas.width || card.height + 2 * MARGIN > canvas.height)
    return false;
  const middles = getRingCenters(count, canvas, card);
  return middles.every((a, i) =>
    middles.slice(i + 1).every((b) => areBoxesApart(a, b, card, card.gap)),
  );
}
