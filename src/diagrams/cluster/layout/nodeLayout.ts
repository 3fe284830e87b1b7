import type { Size } from '../../../lib/geometry';
import type { ServerGroup } from '../types';
import type { CenteredBox } from './geometry';
import type { CardShape } from './textLayout';

/** What decides where the nodes stand. It is constant in a run. */
export interface NodeCounts {
  readonly servers: number;
  readonly clients: number;
  readonly cardLines: number;
  readonly groups?: readonly ServerGroup[];
}

export type CardBox = CenteredBox & CardShape;

/** One client, or a range of clients if there are too many to draw singly. */
export interface ClientBox extends CenteredBox {
  /** 0-based and inclusive. */
  readonly first: number;
  readonly last: number;
}

export interface GroupBox extends CenteredBox {
  readonly title: string;
  readonly titleBox: CenteredBox;
}

export interface NodeLayout {
  /** Scales the font, and with it the whole diagram. */
  readonly zoom: number;
  readonly bounds: Size;
  /** In the order of the model. */
  readonly servers: readonly CardBox[];
  /** Where each server has its line of text, if the servers are discs instead of cards. */
  readonly lines?: readonly CenteredBox[];
  readonly clients: readonly ClientBox[];
  readonly groups: readonly GroupBox[];
}

export const MAX_ZOOM = 1.9;
export const MIN_ZOOM = 0.3;
export const CLIENT: Size = { width: 2.9, height: 1.9 };
export const CLIENT_ROW_HEIGHT = 4.6;
const CLIENT_RANGE_WIDTH = 5.6;

/** Spreads the clients over `width`, from the left edge. */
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
