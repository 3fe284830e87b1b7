import type { Address } from '../../sim/address';
import { CLERK_ADDRESS_BASE } from '../../sim/address';

/** In pixels. */
export interface LaneLayout {
  /** One per lane from the top: servers, then clerks. */
  readonly addresses: readonly Address[];
  readonly height: number;
  /** The lane of chosen values; null if it is turned off. */
  readonly chosenLaneY: number | null;
  readonly firstY: number;
  readonly gap: number;
  /** The axis starts here. */
  readonly bottom: number;
  /** The theme's text scale, which all sizes follow. */
  readonly textScale: number;
  /** Diameter of a message icon. */
  readonly iconSize: number;
}

/** Leaves room for the first lane's marks. */
const TOP_PADDING = 24;
const CHOSEN_LANE_HEIGHT = 20;
const AXIS_HEIGHT = 22;
const BOTTOM_PADDING = 17;
const MAX_LANE_GAP = 96;
const MIN_LANE_GAP = 18;

export function layoutLanes(
  addresses: readonly Address[],
  height: number,
  observer: boolean,
  textScale: number,
): LaneLayout {
  const bottom = Math.max(60, height - AXIS_HEIGHT * textScale);
  const first = (observer ? CHOSEN_LANE_HEIGHT + TOP_PADDING : TOP_PADDING) * textScale;
  const space = bottom - BOTTOM_PADDING - first;
  const shown = addresses.slice(0, lanesThatFit(addresses, space, textScale));
  const rows = shown.length;
  const room = Math.max(rows * 12, space);
  const gap = rows > 1 ? Math.min(MAX_LANE_GAP * textScale, room / (rows - 1)) : 0;
  const mark = Math.max(8, Math.min(11, (gap / textScale) * 0.32)) * textScale;
  const row = observer ? 14 * textScale : null;
  return {
    addresses: shown,
    height,
    chosenLaneY: row,
    firstY: first,
    gap,
    bottom,
    textScale,
    iconSize: mark,
  };
}

/** Every server gets a lane. Clerks that do not fit share the last one. */
function lanesThatFit(addresses: readonly Address[], space: number, textScale: number): number {
  const servers = addresses.filter((address) => address < CLERK_ADDRESS_BASE).length;
  return Math.max(servers + 1, 1 + Math.floor(space / (MIN_LANE_GAP * textScale)));
}

/** Whether this is the last lane and is shared by the clerks that did not fit. */
export const isSharedLane = ({ addresses }: LaneLayout, address: Address, all: number): boolean =>
  addresses.length < all && addresses[addresses.length - 1] === address;

export const laneY = ({ addresses, firstY, gap }: LaneLayout, address: Address): number => {
  const lane = addresses.indexOf(address);
  return firstY + (lane < 0 ? addresses.length - 1 : lane) * gap;
};

/** The address whose lane is within `maxDistance` of `y`, or null. */
export function findLaneAt(lanes: LaneLayout, y: number, maxDistance: number): Address | null {
  const near = lanes.addresses.find(
    (address) => Math.abs(laneY(lanes, address) - y) <= maxDistance,
  );
  return near ?? null;
}
