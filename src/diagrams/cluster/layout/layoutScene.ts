import { sum } from 'd3-array';
import type { Point } from '../../../lib/geometry';
import type { ClusterModel, QuorumModel, ServerModel, TextLine } from '../types';
import { placeBlockedMessages } from './blockedMessages';
import {
  type CenteredBox,
  distance,
  getConvexHull,
  getPointOnPath,
  growBox,
  isInHull,
  pathCrossesBox,
  toSvgPath,
} from './geometry';
import { getLinkLine } from './lanes';
import type { ClientBox, NodeLayout } from './nodeLayout';
import { getPartitionLine } from './partitionLine';
import { type PlacedMessage, placeMessages } from './placeMessages';
import {
  findFreeBox,
  getPointsAlong,
  type PlacedBanner,
  type PlacedNote,
  placeAmong,
  placeViolation,
} from './placeNotes';
import { getLabelSize } from './textLayout';

export interface PlacedLink {
  readonly ends: readonly [number, number];
  readonly path: readonly [Point, Point];
  readonly isCut: boolean;
}

export interface Scene {
  readonly links: readonly PlacedLink[];
  /** Drawn instead of the links. */
  readonly partition: readonly Point[] | null;
  /** With their SVG paths. */
  readonly quorums: readonly (QuorumModel & { readonly path: string })[];
  /** Sorted by id, so that elements keep their order and their focus. */
  readonly messages: readonly PlacedMessage[];
  readonly notes: readonly PlacedNote[];
  readonly violation: PlacedBanner | null;
}

const MAX_CUT_LABELS = 8;
/** More idle links than these only clutter a slide. */
const MAX_IDLE_LINKS = 4;
/** Between a line and the centre of its label. */
const BESIDE_LINE = 1.7;
/** How far a quorum's outline is from its members. */
const QUORUM_MARGIN = 0.75;
/** Beside a partition's line, an outline narrows by this much between its members. */
const QUORUM_WAIST = 1.3;
/** The middle of a link, where a message's label usually stands. */
const LABEL_ROOM = { width: 9, height: 3.6 };

/**
 * Places everything that lies between the nodes, the most important first.
 * @param isSlide draws a partition as one line where possible, and never shortens a label that fits
 */
export function layoutScene(model: ClusterModel, layout: NodeLayout, isSlide = false): Scene {
  const { bounds } = layout;
  const boxes = getNodeBoxes(model, layout);
  const labels: CenteredBox[] = [
    ...layout.groups.map(({ titleBox }) => titleBox),
    ...(layout.lines ?? []),
  ];
  const paths: (readonly Point[])[] = [];
  const nodes = [...layout.servers, ...getVisibleClients(model, layout)];
  const obstacles = { bounds, nodes, labels, paths };

  const getCards = (ids: readonly number[]) => ids.flatMap((id) => boxes.get(id) ?? []);
  const isRing = model.groups.length === 0;
  const partition = isSlide && isRing ? getPartitionLine(model, layout.servers) : null;
  const waist = partition ? QUORUM_WAIST : 0;
  const outlines = model.quorums.map(({ servers }) =>
    getOutline(getCards(servers).map((one) => growBox(one, QUORUM_MARGIN - waist))),
  );

  // Placed before anything that comes and goes, so that they keep their places.
  const notes: PlacedNote[] = [];
  for (const { label, servers } of model.chosen) {
    const lines = layout.servers.flatMap((a, i) =>
      layout.servers.slice(i + 1).map((b) => getLinkLine(a, b, bounds)),
    );
    const reserved = lines.map((line) => ({ ...getPointOnPath(line, 0.5), ...LABEL_ROOM }));
    // The links of a larger cluster leave no room between them.
    const isSparse = isRing && lines.length <= MAX_IDLE_LINKS;
    const avoided = [...(isSparse ? lines : []), ...outlines, ...(partition ? [partition] : [])];
    const note = placeAmong(
      label,
      getCards(servers),
      { ...obstacles, paths: avoided },
      isRing ? reserved : [],
    );
    if (!note) continue;
    labels.push(note.box);
    notes.push({ kind: 'chosen', ...note });
  }

  const violation =
    model.violation && placeViolation(model.violation.detail, obstacles, layout.zoom);
  if (violation) labels.push(violation.box);

  const blocked = partition
    ? placeBlockedMessages(model.messages, boxes, partition, obstacles)
    : [];
  const others = model.messages.filter((one) => !blocked.some(({ message }) => message === one));
  const place = (isFaint: boolean) => {
    const some = others.filter((one) => !!one.isFaint === isFaint);
    return placeMessages(some, boxes, obstacles, isSlide, outlines);
  };
  const messages = [...blocked, ...place(false)];

  function addCutNote(text: string, candidates: readonly Point[]): void {
    const line: TextLine = [{ text, kind: 'strong' }];
    const box = findFreeBox(candidates, getLabelSize([line]), obstacles);
    if (!box) return;
    labels.push(box);
    notes.push({ kind: 'cut', lines: [line], box });
  }

  const cuts = new Set(model.cuts.map(({ from, to }) => `${from} ${to}`));
  const isCut = (from: ServerModel, to: ServerModel) => cuts.has(`${from.id} ${to.id}`);
  if (partition) {
    paths.push(partition);
    const beside = [0, 1, 0.15, 0.85, 0.5].flatMap((t) => {
      const { x, y } = getPointOnPath(partition, t);
      return [1, -1].flatMap((sign) => [
        { x, y: y + sign * BESIDE_LINE },
        { x: x + sign * 2.5 * BESIDE_LINE, y },
      ]);
    });
    addCutNote('partition', beside);
  }

  const pairs = (partition ? [] : model.servers).flatMap((a, i) =>
    model.servers.slice(i + 1).map((b) => [a, b] as const),
  );
  const getGroup = (server: ServerModel) =>
    model.groups.findIndex(({ members }) => members.includes(model.servers.indexOf(server)));
  const neighbours = pairs.filter(([a, b]) => isRing || Math.abs(getGroup(a) - getGroup(b)) === 1);
  const isIdle = (ends: readonly ServerModel[]) =>
    !model.messages.some(({ from, to }) => ends.every(({ id }) => id === from || id === to));
  const drawn = !isSlide
    ? neighbours
    : neighbours.length <= MAX_IDLE_LINKS
      ? neighbours.filter(isIdle)
      : [];
  const links = pairs.flatMap((pair): PlacedLink[] => {
    const [a, b] = pair;
    const path = getLinkLine(
      boxes.get(a.id) as CenteredBox,
      boxes.get(b.id) as CenteredBox,
      bounds,
    );
    const [forward, backward] = [isCut(a, b), isCut(b, a)];
    const [from, to] = forward ? [a, b] : [b, a];
    if (forward !== backward || (forward && cuts.size <= 2 * MAX_CUT_LABELS)) {
      const text = forward === backward ? '× cut' : `× cut ${from.name} to ${to.name}`;
      const beside = [0, -BESIDE_LINE, BESIDE_LINE].flatMap((dy) =>
        getPointsAlong(path).map(({ x, y }) => ({ x, y: y + dy })),
      );
      addCutNote(text, beside);
    }
    const link: PlacedLink = { ends: [a.id, b.id], path, isCut: forward || backward };
    return (link.isCut && (!isSlide || isIdle(pair))) || drawn.includes(pair) ? [link] : [];
  });

  const quorums = model.quorums.map((quorum) => {
    const cards = getCards(quorum.servers);
    const note = placeAmong(quorum.label, cards, { ...obstacles, paths: [...paths, ...outlines] });
    if (note) {
      labels.push(note.box);
      notes.push({ kind: 'quorum', ...note, styleIndex: quorum.styleIndex });
    }
    return { ...quorum, path: getQuorumPath(cards, layout.servers, waist) };
  });

  messages.push(...place(true));
  messages.sort((a, b) => a.message.id - b.message.id);
  // On a slide, an idle link gives way to outlines and labels.
  const isClear = ({ path, isCut }: PlacedLink) =>
    !isSlide ||
    isCut ||
    (quorums.length === 0 && !labels.some((box) => pathCrossesBox(path, growBox(box, 0.4))));
  return { links: links.filter(isClear), partition, quorums, messages, notes, violation };
}

export const getVisibleClients = (model: ClusterModel, layout: NodeLayout): readonly ClientBox[] =>
  layout.clients.filter(({ first, last }) =>
    model.clients.slice(first, last + 1).some(({ isHidden }) => !isHidden),
  );

function getNodeBoxes(model: ClusterModel, layout: NodeLayout): ReadonlyMap<number, CenteredBox> {
  return new Map<number, CenteredBox>([
    ...model.servers.map(({ id }, i) => [id, layout.servers[i] as CenteredBox] as const),
    ...layout.clients.flatMap((box) =>
      model.clients.slice(box.first, box.last + 1).map(({ id }) => [id, box] as const),
    ),
  ]);
}

function getOutline(boxes: readonly CenteredBox[]): readonly Point[] {
  const hull = getConvexHull(boxes);
  return [...hull, ...hull.slice(0, 1)];
}

/**
 * The members' convex hull, bent inwards around the corners of other servers. Where that does not
 * clear them, the members' boxes joined by lines.
 */
function getQuorumPath(
  members: readonly CenteredBox[],
  servers: readonly CenteredBox[],
  waist: number,
): string {
  const hull = getConvexHull(members.map((one) => growBox(one, -waist)));
  const others = servers.filter((one) => !members.includes(one));
  const bent = hull.flatMap((end, i) => {
    const start = hull.at(i - 1) as Point;
    const corners = others
      .map((one) => growBox(one, 1.4 * QUORUM_MARGIN))
      .filter((box) => pathCrossesBox([start, end], box))
      .flatMap((box) => getConvexHull([box]).filter((corner) => isInHull(hull, corner)));
    return [start, ...corners.sort((a, b) => distance(start, a) - distance(start, b)), end];
  });
  const x = sum(members, (one) => one.x) / members.length;
  const branches = members.flatMap((one) => [{ x, y: one.y }, one, { x, y: one.y }]);
  const isClear = !others.some((one) => pathCrossesBox(bent, one) || isInHull(hull, one));
  return [isClear ? bent : branches, ...members.map((one) => getOutline([one]))]
    .map((path) => `${toSvgPath(path)}Z`)
    .join('');
}
