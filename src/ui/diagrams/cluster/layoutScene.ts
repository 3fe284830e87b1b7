import type { Point } from '../../../lib/geometry';
import {
  type CenteredBox,
  getConvexHull,
  interpolate,
  pathCrossesBox,
  toSvgPath,
} from './geometry';
import { getLinkLine } from './lanes';
import type { ClusterModel, ServerModel, TextLine } from './model';
import type { ClientBox, NodeLayout } from './nodeLayout';
import { getPartitionLine } from './partitionLine';
import { type PlacedMessage, placeMessages } from './placeMessages';
import {
  findFreeBox,
  getPointsAlong,
  getPointsAmong,
  type PlacedBanner,
  type PlacedNote,
  placeChosen,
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
  readonly partition: readonly [Point, Point] | null;
  /** SVG paths. */
  readonly quorums: readonly string[];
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

/**
 * Places everything that lies between the nodes, the most important first.
 * @param isSlide draws a partition as one line where possible, and never shortens a label that fits
 */
export function layoutScene(model: ClusterModel, layout: NodeLayout, isSlide = false): Scene {
  const { bounds } = layout;
  const boxes = getNodeBoxes(model, layout);
  const labels: CenteredBox[] = layout.groups.map(({ titleBox }) => titleBox);
  const paths: (readonly Point[])[] = [];
  const nodes = [...layout.servers, ...getVisibleClients(model, layout)];
  const obstacles = { bounds, nodes, labels, paths };

  // Placed before anything that comes and goes, so that it keeps its place.
  const chosen = placeChosen(model, layout);
  const notes: PlacedNote[] = chosen ? [chosen] : [];
  if (chosen) labels.push(chosen.box);

  const violation = model.violation && placeViolation(model.violation.detail, obstacles);
  if (violation) labels.push(violation.box);

  const messages = placeMessages(model.messages, boxes, obstacles, isSlide);

  function addNote(kind: PlacedNote['kind'], line: TextLine, candidates: readonly Point[]): void {
    const box = findFreeBox(candidates, getLabelSize([line]), obstacles);
    if (!box) return;
    labels.push(box);
    notes.push({ kind, lines: [line], box });
  }

  const cuts = new Set(model.cuts.map(({ from, to }) => `${from} ${to}`));
  const isCut = (from: ServerModel, to: ServerModel) => cuts.has(`${from.id} ${to.id}`);
  const isRing = model.groups.length === 0;
  const partition = isSlide && isRing ? getPartitionLine(model, layout.servers) : null;
  if (partition) {
    paths.push(partition);
    const beside = [0.06, 0.94, 0.15, 0.85, 0.5].flatMap((t) => {
      const { x, y } = interpolate(...partition, t);
      return [1, -1].flatMap((sign) => [
        { x, y: y + sign * BESIDE_LINE },
        { x: x + sign * 2.5 * BESIDE_LINE, y },
      ]);
    });
    addNote('cut', [{ text: 'partition', kind: 'strong' }], beside);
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
      addNote('cut', [{ text, kind: 'strong' }], beside);
    }
    const link: PlacedLink = { ends: [a.id, b.id], path, isCut: forward || backward };
    return (link.isCut && (!isSlide || isIdle(pair))) || drawn.includes(pair) ? [link] : [];
  });

  const quorums = model.quorums.map(({ servers, label }) => {
    const members = servers.flatMap((id) => boxes.get(id) ?? []);
    addNote('quorum', [{ text: label, kind: 'strong' }], getPointsAmong(members));
    return getQuorumPath(members, layout.servers);
  });

  messages.sort((a, b) => a.message.id - b.message.id);
  return { links, partition, quorums, messages, notes, violation };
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

/** The members' convex hull or, if that would touch another server, their boxes joined by lines. */
function getQuorumPath(members: readonly CenteredBox[], servers: readonly CenteredBox[]): string {
  const hull = getConvexHull(members);
  const outline = [...hull, ...hull.slice(0, 1)];
  if (servers.every((server) => members.includes(server) || !pathCrossesBox(outline, server)))
    return `${toSvgPath(hull)}Z`;
  return members
    .map(
      (box, i) => `${toSvgPath(getConvexHull([box]))}Z${toSvgPath([members[i - 1] ?? box, box])}`,
    )
    .join('');
}
