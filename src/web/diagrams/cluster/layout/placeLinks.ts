/*
 * Places the cluster diagram's lines for links that carry no message, and the notes on links that
 * are cut.
 */

import { range } from 'd3-array';
import type { Point } from '#lib/geometry';
import type { ClusterModel, ServerModel, TextLine } from '../types.ts';
import { addNote, type Drawing, type PlacedNote } from './drawing.ts';
import {
  type CenteredBox,
  getPointOnPath,
  growBox,
  isInHull,
  type Path,
  pathCrossesBox,
} from './geometry.ts';
import type { Partition } from './partitionLine.ts';
import { findNote } from './placeNotes.ts';
import { getLinkLine } from './routes.ts';
import { getNoteSize } from './textLayout.ts';

export interface PlacedLink {
  readonly ends: readonly [number, number];
  readonly path: Path;
  readonly isCut: boolean;
  /**
   * Whether the link's line is drawn. The user can still open the menu of a link that is not drawn.
   */
  readonly isDrawn: boolean;
}

const MAX_CUT_LABELS = 8;
/** The distance between a line and the centre of its label. */
const BESIDE_LINE = 1.2;

export const isCut = ({ cuts }: ClusterModel, from: number, to: number): boolean =>
  cuts.some((cut) => cut.from === from && cut.to === to);

const listPairs = ({ servers }: ClusterModel): readonly (readonly [ServerModel, ServerModel])[] =>
  servers.flatMap((a, i) => servers.slice(i + 1).map((b) => [a, b] as const));

const getLine = ({ boxes }: Drawing, a: number, b: number): Path =>
  getLinkLine(boxes.get(a) as CenteredBox, boxes.get(b) as CenteredBox);

const isIdle = ({ arrows }: Drawing, ends: readonly number[]): boolean =>
  !arrows.some(({ message: { from, to } }) => ends.every((id) => id === from || id === to));

const isClear = ({ labels }: Drawing, path: Path): boolean =>
  !labels.some((box) => pathCrossesBox(path, box));

export function placeLinks(model: ClusterModel, drawing: Drawing): readonly PlacedLink[] {
  const { servers, groups, quorums } = model;
  const { maxIdleLinks, keepsLinks } = drawing.options;
  const getGroup = (server: ServerModel): number =>
    groups.findIndex(({ members }) => members.includes(servers.indexOf(server)));
  const pairs = listPairs(model);
  const neighbours = pairs.filter(
    ([a, b]) => groups.length === 0 || Math.abs(getGroup(a) - getGroup(b)) === 1,
  );
  const isSparse = neighbours.length <= maxIdleLinks;

  return pairs.flatMap((pair) => {
    const ends = [pair[0].id, pair[1].id] as const;
    const path = getLine(drawing, ...ends);
    if (isCut(model, ...ends) || isCut(model, ends[1], ends[0])) {
      const isDrawn = !drawing.partition && (keepsLinks || isIdle(drawing, ends));
      return { ends, path, isCut: true, isDrawn };
    }
    if (!neighbours.includes(pair)) return [];
    const isOnRim = [1, servers.length - 1].includes(ends[1] - ends[0]);
    const isWanted = keepsLinks
      ? isOnRim || groups.length > 0 || (isSparse && isClear(drawing, path))
      : isSparse && quorums.length < 2 && isClear(drawing, path);
    const isInQuorum = quorums.some((quorum) => ends.every((id) => quorum.servers.includes(id)));
    return { ends, path, isCut: false, isDrawn: isWanted && !isInQuorum && isIdle(drawing, ends) };
  });
}

/**
 * Returns a line from each waiting client to the server to which it sent its request. A line is
 * left out if a message's arrow already connects the two, or if it would cross a label, a server or
 * another client.
 */
export function placeClientLinks({ clients }: ClusterModel, drawing: Drawing): readonly Path[] {
  const { boxes } = drawing;
  return clients.flatMap(({ id, server }) => {
    if (server === undefined || !boxes.has(id) || !isIdle(drawing, [id, server])) return [];
    const path = getLine(drawing, id, server);
    const others = drawing.nodes.filter(
      (box) => box !== boxes.get(id) && box !== boxes.get(server),
    );
    const isBehindNode = others.some((box) => pathCrossesBox(path, growBox(box, 0.3)));
    return isClear(drawing, path) && !isBehindNode ? [path] : [];
  });
}

/**
 * Adds the text that describes cut links. If a partition's line is drawn, each side gets a label
 * such as "cut off: 2 of 5". Otherwise the individual cut links are labelled.
 */
export function placeCutNotes(model: ClusterModel, start: Drawing): Drawing {
  const { partition } = start;
  if (partition)
    return partition.sides.reduce(
      (drawing, side) => addNote(drawing, findSideNote(model, partition, side, drawing)),
      start,
    );
  return listPairs(model).reduce(
    (drawing, pair) => addNote(drawing, findCutNote(model, pair, drawing)),
    start,
  );
}

function findCutNote(
  model: ClusterModel,
  [a, b]: readonly [ServerModel, ServerModel],
  drawing: Drawing,
): PlacedNote | null {
  const forward = isCut(model, a.id, b.id);
  const isOneWay = forward !== isCut(model, b.id, a.id);
  const isAmongFew = forward && model.cuts.length <= 2 * MAX_CUT_LABELS;
  if (!isOneWay && !isAmongFew) return null;
  const [from, to] = forward ? [a, b] : [b, a];
  const text = isOneWay ? `× cut ${from.name} to ${to.name}` : '× cut';
  const points = [0.5, 0.38, 0.62, 0.26, 0.74].map((t) =>
    getPointOnPath(getLine(drawing, a.id, b.id), t),
  );
  const places = [0, -1.5, 1.5].flatMap((side) =>
    points.map(({ x, y }) => ({ x, y: y + side * BESIDE_LINE })),
  );
  return findNote('cut', [{ text, kind: 'strong' }], places, drawing);
}

/**
 * Returns the note that counts the acceptors on one side of a partition, such as "cut off: 2 of 5".
 * The note is placed as near to the left end of the partition's line as it fits. Null if it fits
 * nowhere.
 */
function findSideNote(
  { servers }: ClusterModel,
  { line, ground, sides }: Partition,
  side: readonly number[],
  drawing: Drawing,
): PlacedNote | null {
  const countVoters = (members: readonly number[]): number =>
    members.filter((i) => !servers[i]?.hasNoVote).length;
  const count = countVoters(side);
  const total = countVoters(sides.flat());
  const isMajority = 2 * count > total;
  const label: TextLine = [
    { text: `${isMajority ? 'connected' : 'cut off'}: ${count} of ${total}` },
  ];
  const { width } = getNoteSize([label]);
  const points = range(0, 1.01, 0.025)
    .map((t) => getPointOnPath(line, t))
    .sort((a, b) => Math.round(100 * (a.x - b.x)) || a.y - b.y);
  const listAround = ({ x, y }: Point, gap: number): Point[] =>
    [width / 2 + 0.5, 0, -width / 2 - 0.5].flatMap((dx) =>
      [-gap, gap].map((dy) => ({ x: x + dx, y: y + dy })),
    );
  const places = [1, 2.5, 4].flatMap((steps) =>
    points.flatMap((point) => listAround(point, steps * BESIDE_LINE)),
  );
  const isOnItsSide = (box: CenteredBox): boolean => isInHull(ground, box) === (side === sides[0]);
  const kind = isMajority ? 'larger-side' : 'smaller-side';
  const note = findNote(kind, label, places, drawing, isOnItsSide);
  return note && { ...note, members: side };
}
