import type { Size } from '#lib/geometry';
import type { ServerGroup } from '../types.ts';
import type { CenteredBox } from './geometry.ts';
import type { CardShape } from './textLayout.ts';

/**
 * The facts about a cluster that determine where its servers and clients are placed. They do not
 * change during a run.
 */
export interface NodeCounts {
  readonly servers: number;
  readonly clients: number;
  /** For each client, the index of the server next to which the sandbox draws it. */
  readonly homes?: readonly number[];
  readonly cardLines: number;
  readonly hasTitle?: boolean;
  readonly groups?: readonly ServerGroup[];
}

export type CardBox = CenteredBox & CardShape;

/** The box of one client, or of a range of clients if there are too many to draw individually. */
export interface ClientBox extends CenteredBox {
  /** The index of the first client in the box, counted from 0. `last` is inclusive. */
  readonly first: number;
  readonly last: number;
}

export interface LineBox extends CenteredBox {
  /**
   * The text's position relative to its server's circle: -1 for left, 1 for right, and 0 for above
   * or below.
   */
  readonly side: number;
}

export interface GroupBox extends CenteredBox {
  readonly title: string;
  readonly titleBox: CenteredBox;
}

export interface NodeLayout {
  /** The factor that scales the font, and with it the whole diagram. */
  readonly zoom: number;
  readonly bounds: Size;
  /** The servers' boxes, in the order of the model. */
  readonly servers: readonly CardBox[];
  /**
   * The box for each server's line of text. Set only if the servers are drawn as circles instead of
   * cards.
   */
  readonly lines?: readonly LineBox[];
  /** The area at the top of the diagram that is reserved for the title, if there is one. */
  readonly title?: CenteredBox;
  readonly clients: readonly ClientBox[];
  readonly groups: readonly GroupBox[];
}

/**
 * The margin around the ring of servers, in em. It leaves space for the outlines around majorities.
 */
export const MARGIN = 0.85;
/** The minimum length of a link between two servers that can still show an arrow, in em. */
export const MIN_LINK_LENGTH = 1.6;
export const MAX_ZOOM = 1.9;
export const MIN_ZOOM = 0.3;
export const CLIENT: Size = { width: 2.9, height: 2 };
/** The size of a client's box when it shows a pending request, such as "C1 waits for a=x". */
export const WAITING_CLIENT: Size = { ...CLIENT, width: 11.6 };
export const CLIENT_ROW_HEIGHT = 4.6;
const CLIENT_RANGE_WIDTH = 5.6;

/**
 * Returns boxes for `count` clients, spread evenly in a row from x = 0 to `width`. If they do not
 * all fit, each box represents a range of clients.
 */
export function placeClientsInRow(count: number, width: number, y: number): readonly ClientBox[] {
  const capacity = (boxWidth: number) => Math.max(1, Math.floor(width / (boxWidth + 0.4)));
  const perBox =
    count <= capacity(CLIENT.width) ? 1 : Math.ceil(count / capacity(CLIENT_RANGE_WIDTH));
  const boxes = Math.ceil(count / perBox);
  return Array.from({ length: boxes }, (_, i) => ({
    width: perBox > 1 ? CLIENT_RANGE_WIDTH : CLIENT.width,
    height: CLIENT.height,
    x: (width * (i + 0.5)) / boxes,
    y,
    first: i * perBox,
    last: Math.min(count, (i + 1) * perBox) - 1,
  }));
}

/**
 * Places `count` server cards on a ring that is stretched to touch all four sides of `area`. The
 * first card is at the top, unless there are exactly two, which are placed side by side.
 */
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
    y: ring.y + (CLIENT.height - ring.height) / 2,
    first: i,
    last: i,
  }));
}
