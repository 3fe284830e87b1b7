/* Clients and discs keep their places, and say as much as the room around them allows. */

import { range } from 'd3-array';
import { clamp } from '../../../lib/geometry';
import type { CardRow, ClientModel, ClusterModel, ServerModel, TextLine } from '../types';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  fitBox,
  type Path,
  pathCrossesBox,
} from './geometry';
import { type ClientBox, type LineBox, MARGIN, type NodeLayout } from './nodeLayout';
import { fitRow, getLineWidth, ICON_WIDTH, LINE_HEIGHT, PART_GAP } from './textLayout';

export interface PlacedClient {
  /** Several share a pill if there are too many to draw singly. */
  readonly members: readonly ClientModel[];
  readonly box: CenteredBox;
  readonly parts: TextLine;
  readonly hasIcon: boolean;
}

export interface DiscText {
  readonly box: LineBox;
  /** Beside a disc they form a column, and above or below it a line. */
  readonly rows: readonly CardRow[];
}

const CLIENT_PADDING = 1.4;
/** Between a client and a server, for the request's arrow. */
const REQUEST_ROOM = 2.4;
const GAP = 0.3;
/** These match serverDisc.css. */
const ROW_GAP = { column: 0.15, line: 1 };
const MAX_DISC_ROWS = 4;

export function placeClients(model: ClusterModel, layout: NodeLayout): readonly PlacedClient[] {
  const { bounds, clients, servers, groups, lines = [] } = layout;
  function widen(box: ClientBox, width: number): CenteredBox {
    if (width <= box.width) return box;
    // In a corner it grows inwards, and stays in line with the card below it.
    const margin = clamp(Math.min(box.x, bounds.width - box.x) - box.width / 2, 0, 2 * MARGIN);
    return { ...fitBox(box, { ...box, width }, bounds, margin), y: box.y };
  }
  function hasRoom(home: ClientBox, width: number): boolean {
    const box = widen(home, width);
    const neighbours = clients
      .filter((other) => other !== home)
      .map((other) => widen(other, width));
    const withArrow = { ...box, width: width + 2 * REQUEST_ROOM };
    return (
      !servers.some((server) => centeredBoxesOverlap(withArrow, server, GAP)) &&
      ![...neighbours, ...lines, ...groups].some((other) => centeredBoxesOverlap(box, other, GAP))
    );
  }

  return clients.flatMap((home) => {
    const members = model.clients.slice(home.first, home.last + 1);
    if (members.every(({ isHidden }) => isHidden)) return [];
    const names = [...new Set([members[0], members.at(-1)])].map((one) => one?.name);
    const name = { text: names.join('–'), kind: 'strong' } as const;
    const request = members.length === 1 ? members[0]?.request : undefined;
    const waiting = request
      ? [
          { parts: [name, { text: 'waits for' }, request], hasIcon: true },
          { parts: [name, { text: 'waits for' }, request], hasIcon: false },
          { parts: [name, request], hasIcon: false },
        ]
      : [];
    for (const form of [...waiting, { parts: [name], hasIcon: true }]) {
      const width =
        getLineWidth(form.parts) + CLIENT_PADDING + (form.hasIcon ? ICON_WIDTH + PART_GAP : 0);
      if (hasRoom(home, width)) return { ...form, members, box: widen(home, width) };
    }
    return { members, box: home, parts: [name], hasIcon: false };
  });
}

/** Each disc has one line, and the caption's server more. Empty if the servers are cards. */
export function placeDiscTexts(
  model: ClusterModel,
  { lines = [], bounds }: NodeLayout,
  taken: readonly CenteredBox[],
  partition: Path = [],
): readonly DiscText[] {
  function getRoom({ x, width, side }: LineBox): number {
    if (side === 0) return width;
    return Math.max(width, (side > 0 ? bounds.width - x : x) + width / 2 - 2 * GAP);
  }

  return lines.map((home, i) => {
    const { id, discRows = [] } = model.servers[i] as ServerModel;
    const others = [...taken, ...lines.filter((other) => other !== home)];
    const ranked = discRows.toSorted((a, b) => b.priority - a.priority);
    const fitRows = (count: number, width: number): readonly CardRow[] =>
      discRows.filter((row) => ranked.indexOf(row) < count).map((row) => fitRow(row, width));
    function isFree(box: CenteredBox): boolean {
      const fitted = fitBox(box, box, bounds, GAP / 2);
      const isInside = fitted.x === box.x && fitted.y === box.y;
      return (
        isInside &&
        !pathCrossesBox(partition, box) &&
        !others.some((other) => centeredBoxesOverlap(box, other, GAP))
      );
    }

    for (const count of range(id === model.subject ? MAX_DISC_ROWS : 1, 0, -1)) {
      const rows = fitRows(count, home.side === 0 ? 1.3 * home.width : getRoom(home));
      const box = getTextBox(rows, home);
      const spare = (box.height - home.height) / 2;
      const free = [0, -spare, spare].map((dy) => ({ ...box, y: box.y + dy })).find(isFree);
      const mayGrow = id === model.subject || home.side !== 0;
      if (free && mayGrow) return { rows, box: free };
    }
    const rows = fitRows(1, home.width);
    return { rows, box: getTextBox(rows, home) };
  });
}

/** Beside a disc, the edge that faces it stays in place. */
function getTextBox(rows: readonly CardRow[], home: LineBox): LineBox {
  const widths = rows.map(({ parts }) => getLineWidth(parts));
  const gaps = Math.max(0, rows.length - 1);
  if (home.side === 0)
    return { ...home, width: widths.reduce((a, b) => a + b, gaps * ROW_GAP.line) };
  const width = Math.max(0, ...widths);
  const height = LINE_HEIGHT + gaps * (LINE_HEIGHT + ROW_GAP.column);
  return { ...home, x: home.x + (home.side * (width - home.width)) / 2, width, height };
}
