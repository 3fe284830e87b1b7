/*
 * Fits the text of the clients, and of the servers that are drawn as circles, in the cluster
 * diagram. They keep their positions, and show as much text as the space around them allows.
 */

import { range, sort } from 'd3-array';
import { clamp } from '#lib/geometry';
import type { CardRow, ClientModel, ClusterModel, ServerModel, TextLine } from '../types.ts';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  fitBox,
  growBox,
  type Path,
  pathCrossesBox,
} from './geometry.ts';
import { placeLineBeside } from './layoutDiscs.ts';
import { type ClientBox, type LineBox, MARGIN, type NodeLayout } from './nodeLayout.ts';
import { fitRow, getLineWidth, ICON_WIDTH, LINE_HEIGHT, PART_GAP } from './textLayout.ts';

export interface PlacedClient {
  /**
   * The clients that this box represents. Several clients share a box if there are too many to draw
   * individually.
   */
  readonly members: readonly ClientModel[];
  readonly box: CenteredBox;
  readonly parts: TextLine;
  readonly hasIcon: boolean;
}

export interface DiscText {
  readonly box: LineBox;
  /**
   * The rows of text for a server that is drawn as a circle. They are stacked if the text is beside
   * the circle, and joined on one line if it is above or below.
   */
  readonly rows: readonly CardRow[];
}

const CLIENT_PADDING = 1.4;
/**
 * The minimum gap between a client and a server, in em. It leaves space for the request's arrow.
 */
export const REQUEST_ROOM = 2.4;
const GAP = 0.3;
/**
 * The gaps between the rows of text next to a server's circle, in em, when the rows are stacked and
 * when they share a line. They must match serverDisc.css.
 */
const ROW_GAP = { column: 0.15, line: 1 };
const MAX_DISC_ROWS = { subject: 4, proposer: 3, other: 1 };
export const MAX_DISC_TEXT_HEIGHT = MAX_DISC_ROWS.subject * (LINE_HEIGHT + ROW_GAP.column);

export function placeClients(model: ClusterModel, layout: NodeLayout): readonly PlacedClient[] {
  const { bounds, clients, servers, groups, lines = [] } = layout;
  function widen(box: ClientBox, width: number): CenteredBox {
    if (width <= box.width) return box;
    // In a corner, the client's box grows inwards and stays aligned with the card below it.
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

/**
 * Places the text next to each server's circle. Most servers get one row. Proposers and the server
 * that the caption is about can get more. Returns an empty array if the servers are drawn as cards.
 */
export function placeDiscTexts(
  model: ClusterModel,
  { lines = [], bounds, servers }: NodeLayout,
  taken: readonly CenteredBox[],
  partition: Path = [],
): readonly DiscText[] {
  function getRoom({ x, width, side }: LineBox): number {
    if (side === 0) return width;
    return Math.max(width, (side > 0 ? bounds.width - x : x) + width / 2 - 2 * GAP);
  }

  function getMaxRows({ id, isActive, discRows = [] }: ServerModel): number {
    if (id === model.subject) return MAX_DISC_ROWS.subject;
    const promiseRows = discRows.filter((row) => row.isHigherPromise).length;
    return promiseRows + (isActive ? MAX_DISC_ROWS.proposer : MAX_DISC_ROWS.other);
  }
  const texts = lines.map((box): DiscText => ({ box, rows: [] }));
  const rim = [...servers, ...servers.slice(0, 1)];

  function placeText(server: ServerModel, disc: CenteredBox, home: LineBox): DiscText {
    const { discRows = [] } = server;
    const maxRows = getMaxRows(server);
    const others = [...taken, ...texts.flatMap(({ box }) => (box === home ? [] : box))];
    const ranked = discRows.toSorted((a, b) => b.priority - a.priority);
    const fitRows = (count: number, width: number): readonly CardRow[] =>
      discRows.filter((row) => ranked.indexOf(row) < count).map((row) => fitRow(row, width));
    function isFree(box: LineBox): boolean {
      const fitted = fitBox(box, box, bounds, GAP / 2);
      const isInside = fitted.x === box.x && fitted.y === box.y;
      return (
        isInside &&
        !pathCrossesBox(partition, box) &&
        (box.side === 0 || !pathCrossesBox(rim, growBox(box, GAP))) &&
        !others.some((other) => centeredBoxesOverlap(box, other, GAP))
      );
    }

    function fitAt(place: LineBox, count: number): DiscText | undefined {
      const rows = fitRows(count, place.side === 0 ? 1.3 * place.width : getRoom(place));
      const box = getTextBox(rows, place);
      const spare = (box.height - place.height) / 2;
      const free = [0, -0.5, 0.5, -1, 1]
        .map((shift) => ({ ...box, y: box.y + shift * spare }))
        .find(isFree);
      return free && { rows, box: free };
    }

    const outwards = Math.sign(Math.round(disc.x - bounds.width / 2));
    const mayGrow = maxRows > 1 || home.side !== 0;
    for (const count of range(mayGrow ? Math.min(maxRows, discRows.length) : 0, 0, -1)) {
      // Several rows read better as a column beside the circle than as a line above or below it.
      const mayMove = count > 1 && home.side === 0;
      const beside = mayMove ? fitAt(placeLineBeside(disc, outwards || 1), count) : undefined;
      // Away from the horizontal centre, a long line would run into a neighbour's text.
      const mayStay = !mayMove || outwards === 0;
      const text = beside ?? (mayStay ? fitAt(home, count) : undefined);
      if (text) return text;
    }
    const rows = fitRows(1, home.width);
    return { rows, box: getTextBox(rows, home) };
  }

  for (const [i, server] of sort(model.servers.entries(), ([, one]) => -getMaxRows(one))) {
    const home = lines[i];
    if (home) texts[i] = placeText(server, servers[i] as CenteredBox, home);
  }
  return texts;
}

/**
 * Returns the bounding box of the text next to a server's circle, given its default box `home`.
 * Text beside a circle grows away from it, so that the edge facing the circle stays in place.
 */
function getTextBox(rows: readonly CardRow[], home: LineBox): LineBox {
  const widths = rows.map(({ parts }) => getLineWidth(parts));
  const gaps = Math.max(0, rows.length - 1);
  if (home.side === 0)
    return { ...home, width: widths.reduce((a, b) => a + b, gaps * ROW_GAP.line) };
  const width = Math.max(0, ...widths);
  const height = LINE_HEIGHT + gaps * (LINE_HEIGHT + ROW_GAP.column);
  return { ...home, x: home.x + (home.side * (width - home.width)) / 2, width, height };
}
