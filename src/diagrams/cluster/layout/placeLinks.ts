/* The links that carry no message, and the notes on those that are cut. */

import { range } from 'd3-array';
import type { Point } from '../../../lib/geometry';
import type { ClusterModel, ServerModel, TextLine } from '../types';
import {
  type CenteredBox,
  getPointOnPath,
  growBox,
  isInHull,
  type Path,
  pathCrossesBox,
} from './geometry';
import { getLinkLine } from './lanes';
import type { Partition } from './partitionLine';
import { addNote, type PlacedNote } from './placeNotes';
import type { Drawing } from './routeArrows';
import { getNoteSize } from './textLayout';

export interface PlacedLink {
  readonly ends: readonly [number, number];
  readonly path: Path;
  readonly isCut: boolean;
  /** One that is not drawn still has its menu. */
  readonly isDrawn: boolean;
}

type Boxes = ReadonlyMap<number, CenteredBox>;

const MAX_CUT_LABELS = 8;
/** More idle links than these only clutter the picture. */
const MAX_IDLE_LINKS = { slide: 4, sandbox: 10 };
/** Between a line and the centre of its label. */
const BESIDE_LINE = 1.2;

export const isCut = ({ cuts }: ClusterModel, from: number, to: number): boolean =>
  cuts.some((cut) => cut.from === from && cut.to === to);

const listPairs = ({ servers }: ClusterModel): readonly (readonly [ServerModel, ServerModel])[] =>
  servers.flatMap((a, i) => servers.slice(i + 1).map((b) => [a, b] as const));

const getLine = (boxes: Boxes, a: number, b: number): Path =>
  getLinkLine(boxes.get(a) as CenteredBox, boxes.get(b) as CenteredBox);

const isIdle = ({ arrows }: Drawing, ends: readonly number[]): boolean =>
  !arrows.some(({ message: { from, to } }) => ends.every((id) => id === from || id === to));

const isClear = ({ labels }: Drawing, path: Path): boolean =>
  !labels.some((box) => pathCrossesBox(path, box));

interface LinkOptions {
  readonly isSlide: boolean;
  readonly hasPartitionLine: boolean;
}

export function placeLinks(
  model: ClusterModel,
  boxes: Boxes,
  drawing: Drawing,
  { isSlide, hasPartitionLine }: LinkOptions,
): readonly PlacedLink[] {
  const { servers, groups, quorums } = model;
  const getGroup = (server: ServerModel): number =>
    groups.findIndex(({ members }) => members.includes(servers.indexOf(server)));
  const pairs = listPairs(model);
  const neighbours = pairs.filter(
    ([a, b]) => groups.length === 0 || Math.abs(getGroup(a) - getGroup(b)) === 1,
  );
  const isSparse = neighbours.length <= MAX_IDLE_LINKS[isSlide ? 'slide' : 'sandbox'];

  return pairs.flatMap((pair) => {
    const ends = [pair[0].id, pair[1].id] as const;
    const path = getLine(boxes, ...ends);
    if (isCut(model, ...ends) || isCut(model, ends[1], ends[0])) {
      const isDrawn = !hasPartitionLine && (!isSlide || isIdle(drawing, ends));
      return { ends, path, isCut: true, isDrawn };
    }
    if (!neighbours.includes(pair)) return [];
    const isOnRim = [1, servers.length - 1].includes(ends[1] - ends[0]);
    const isWanted = isSlide
      ? isSparse && quorums.length < 2 && isClear(drawing, path)
      : isOnRim || groups.length > 0 || (isSparse && isClear(drawing, path));
    const isInQuorum = quorums.some((quorum) => ends.every((id) => quorum.servers.includes(id)));
    return { ends, path, isCut: false, isDrawn: isWanted && !isInQuorum && isIdle(drawing, ends) };
  });
}

/** From each waiting client to the server that it has asked, where nothing is in the way. */
export function placeClientLinks(
  { clients }: ClusterModel,
  boxes: Boxes,
  drawing: Drawing,
): readonly Path[] {
  return clients.flatMap(({ id, server }) => {
    if (server === undefined || !boxes.has(id) || !isIdle(drawing, [id, server])) return [];
    const path = getLine(boxes, id, server);
    const others = drawing.nodes.filter(
      (box) => box !== boxes.get(id) && box !== boxes.get(server),
    );
    const isBehindNode = others.some((box) => pathCrossesBox(path, growBox(box, 0.3)));
    return isClear(drawing, path) && !isBehindNode ? [path] : [];
  });
}

export function placeCutNotes(
  model: ClusterModel,
  boxes: Boxes,
  drawing: Drawing,
): readonly PlacedNote[] {
  return listPairs(model).flatMap(([a, b]) => {
    const forward = isCut(model, a.id, b.id);
    const isOneWay = forward !== isCut(model, b.id, a.id);
    const isAmongFew = forward && model.cuts.length <= 2 * MAX_CUT_LABELS;
    if (!isOneWay && !isAmongFew) return [];
    const [from, to] = forward ? [a, b] : [b, a];
    const text = isOneWay ? `× cut ${from.name} to ${to.name}` : '× cut';
    const points = [0.5, 0.38, 0.62, 0.26, 0.74].map((t) =>
      getPointOnPath(getLine(boxes, a.id, b.id), t),
    );
    const places = [0, -1.5, 1.5].flatMap((side) =>
      points.map(({ x, y }) => ({ x, y: y + side * BESIDE_LINE })),
    );
    return addNote('cut', [{ text, kind: 'strong' }], places, drawing);
  });
}

/** Counts the acceptors on each side of a partition's line, as near to its left end as there is room. */
export function placeSideNotes(
  { servers }: ClusterModel,
  { line, ground, sides }: Partition,
  drawing: Drawing,
): readonly PlacedNote[] {
  const countVoters = (side: readonly number[]): number =>
    side.filter((i) => !servers[i]?.hasNoVote).length;
  const total = countVoters(sides.flat());
  const points = range(0, 1.01, 0.025)
    .map((t) => getPointOnPath(line, t))
    .sort((a, b) => Math.round(100 * (a.x - b.x)) || a.y - b.y);
  return sides.flatMap((side, i) => {
    const count = countVoters(side);
    const isMajority = 2 * count > total;
    const label: TextLine = [
      { text: `${isMajority ? 'connected' : 'cut off'}: ${count} of ${total}` },
    ];
    const { width } = getNoteSize([label]);
    const listAround = ({ x, y }: Point, gap: number): Point[] =>
      [width / 2 + 0.5, 0, -width / 2 - 0.5].flatMap((dx) =>
        [-gap, gap].map((dy) => ({ x: x + dx, y: y + dy })),
      );
    const places = [1, 2.5, 4].flatMap((steps) =>
      points.flatMap((point) => listAround(point, steps * BESIDE_LINE)),
    );
    const isOnItsSide = (box: CenteredBox): boolean => isInHull(ground, box) === (i === 0);
    return addNote(
      isMajority ? 'larger-side' : 'smaller-side',
      label,
      places,
      drawing,
      isOnItsSide,
    );
  });
}
