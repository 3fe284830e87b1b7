import { sort } from 'd3-array';
import type { ClusterModel, MessageModel, QuorumModel, ServerModel } from '../types';
import { POSITIONS } from './findPill';
import {
  type CenteredBox,
  centeredBoxesOverlap,
  getPointOnPath,
  growBox,
  isInHull,
  type Path,
} from './geometry';
import { getStraightLane } from './lanes';
import type { CardBox, NodeLayout } from './nodeLayout';
import { getPartition, type Partition } from './partitionLine';
import {
  isCut,
  type PlacedLink,
  placeClientLinks,
  placeCutNotes,
  placeLinks,
  placeSideNotes,
} from './placeLinks';
import { type PlacedMessage, placeMessages, placePills } from './placeMessages';
import { markIfCrossed, type PlacedNote, placeAmong } from './placeNotes';
import { type DiscText, type PlacedClient, placeClients, placeDiscTexts } from './placeTexts';
import { getOutline, getQuorumPath, levelFeet, QUORUM_MARGIN } from './quorumGround';
import { type Arrow, type Drawing, getHeadBox, routeArrows, TRIANGLE_SIDES } from './routeArrows';
import { trimCard } from './textLayout';

export interface Scene {
  readonly servers: readonly CardBox[];
  readonly clients: readonly PlacedClient[];
  /** In the order of the servers. Empty if they are cards. */
  readonly discTexts: readonly DiscText[];
  readonly links: readonly PlacedLink[];
  readonly clientLinks: readonly Path[];
  /** Drawn instead of the cut links. */
  readonly partition: Partition | null;
  /** With their SVG paths. */
  readonly quorums: readonly (QuorumModel & { readonly path: string })[];
  /** Sorted by id, so that elements keep their order and their focus. */
  readonly messages: readonly PlacedMessage[];
  readonly notes: readonly PlacedNote[];
}

/** Beside a partition's line on a slide, an outline narrows by this much between its members. */
const QUORUM_WAIST = 1.3;
/** The middle of a lane, where a message's pill usually stands. */
const PILL_ROOM = { width: 9, height: 2.6 };
/** Around the rest of a lane, where a note would read as its arrow's label. */
const LANE_ROOM = { width: 3, height: 4 };

/**
 * Places everything that lies between the nodes, the most important first.
 * @param isSlide labels every message that it can, and draws fewer idle links
 */
export function layoutScene(model: ClusterModel, layout: NodeLayout, isSlide = false): Scene {
  const scene = placeAll(model, layout, isSlide);
  if (!lacksCitedPill(scene)) return scene;
  // What the clients wait for, and a disc's further lines, give way to the caption's evidence.
  const clients = model.clients.map((client) => ({ ...client, request: undefined }));
  const quiet = model.servers.map((server) => ({ ...server, isActive: false }));
  const brief = placeAll({ ...model, clients, servers: quiet, subject: null }, layout, isSlide);
  if (!lacksCitedPill(brief)) return brief;
  // So do the running discs' lines, since the log also shows what they hold.
  const servers = model.servers.map((one) =>
    one.status === 'up' ? { ...one, discRows: [] } : one,
  );
  return placeAll({ ...model, clients, servers }, layout, isSlide);
}

function lacksCitedPill({ messages }: Scene): boolean {
  const labelled = messages.flatMap(({ message, visibleLines }) =>
    visibleLines > 0 ? [message.group] : [],
  );
  return messages.some(
    ({ message, isBlocked }) => message.isCited && !isBlocked && !labelled.includes(message.group),
  );
}

/** @param early the pale messages that get their lanes before the pills are placed */
function placeAll(
  model: ClusterModel,
  layout: NodeLayout,
  isSlide: boolean,
  early: readonly MessageModel[] = [],
): Scene {
  const { bounds, title } = layout;
  const servers = layout.servers.map((box, i) => trimCard(box, model.servers[i] as ServerModel));
  const clients = placeClients(model, layout);
  const boxes = new Map<number, CenteredBox>([
    ...model.servers.map(({ id }, i) => [id, servers[i] as CenteredBox] as const),
    ...clients.flatMap(({ members, box }) => members.map(({ id }) => [id, box] as const)),
  ]);
  const getCards = (ids: readonly number[]): CenteredBox[] =>
    ids.flatMap((id) => boxes.get(id) ?? []);
  const isRing = model.groups.length === 0;
  const triangle = isRing && servers.length <= 3 ? servers : [];
  const partition = isRing ? getPartition(model, layout) : null;
  const waist = partition && isSlide ? QUORUM_WAIST : 0;
  const outlines = model.quorums.map((quorum) =>
    getOutline(
      levelFeet(getCards(quorum.servers)).map((one) => growBox(one, QUORUM_MARGIN - waist)),
    ),
  );

  const nodes = [...servers, ...clients.map(({ box }) => box)];
  const titles = [...(title ? [title] : []), ...layout.groups.map(({ titleBox }) => titleBox)];
  const discTexts = placeDiscTexts(model, layout, [...nodes, ...titles], partition?.line);
  const drawing: Drawing = {
    bounds,
    hasRoleGroups: !isRing,
    nodes,
    labels: [...titles, ...discTexts.flatMap(({ rows, box }) => (rows.length > 0 ? box : []))],
    edges: partition ? [...outlines, partition.line] : outlines,
    arrows: [],
  };

  // What is chosen is placed before anything that comes and goes, so that it keeps its place.
  const notes = (title ? [] : model.chosen).flatMap((chosen): PlacedNote[] => {
    const lanes = listUsualLanes(triangle, layout);
    const reserved = lanes.flatMap((lane) => [
      { ...getPointOnPath(lane, 0.5), ...PILL_ROOM },
      ...POSITIONS.map((position) => ({ ...getPointOnPath(lane, position), ...LANE_ROOM })),
    ]);
    const withLanes = { ...drawing, edges: [...drawing.edges, ...lanes] };
    const note = placeAmong(chosen.label, getCards(chosen.servers), withLanes, { reserved });
    if (note) drawing.labels.push(note.box);
    return note ? [{ kind: 'chosen', ...note }] : [];
  });

  const isStopped = ({ from, to, state }: MessageModel): boolean =>
    partition !== null && state === 'dropped' && isCut(model, from, to);
  const pale = model.messages.filter(({ isFaint, isMinor }) => isFaint || isMinor);
  const strong = model.messages.filter((one) => !pale.includes(one));
  const route = (messages: readonly MessageModel[]): readonly Arrow[] =>
    routeArrows(messages, drawing, {
      boxes,
      triangle,
      strong,
      isSlide,
      partition: partition?.line,
      isStopped,
    });
  // Of the cited messages, the one with the most to say has the fewest places for its pill.
  const citedFirst = sort(strong, ({ isCited, lines }) => (isCited ? -lines.length : 0));
  // An arrow that ends at the partition's line has no other lane to move to.
  const isEarly = (one: MessageModel): boolean => isStopped(one) || early.includes(one);
  const stopped = route(pale.filter(isEarly));
  // Between two groups of roles, a repeated pill would take the only place beside a pale reply.
  const hasPaleReply = pale.some(({ from, to }) =>
    strong.some((one) => one.from === to && one.to === from),
  );
  const mayRepeat = isSlide && (isRing || !hasPaleReply);
  const strongPills = placePills(route(citedFirst), drawing, { isSlide, mayRepeat });
  // Other pale messages come later, so that they move no pill. On a slide they are the step's context.
  const passing = route(pale.filter((one) => !isEarly(one)));
  const hidden = passing.filter((arrow) =>
    [...strongPills.values()].some(({ label }) => centeredBoxesOverlap(getHeadBox(arrow), label)),
  );
  if (hidden.length > 0)
    return placeAll(model, layout, isSlide, [...early, ...hidden.map(({ message }) => message)]);
  const context = [...passing, ...stopped].filter(({ message }) => isSlide && !message.isMinor);

  notes.push(
    ...(partition
      ? placeSideNotes(model, partition, drawing)
      : placeCutNotes(model, boxes, drawing)),
  );
  const quorums = model.quorums.map((quorum, i) => {
    const cards = getCards(quorum.servers);
    const ground = outlines[i] as Path;
    // Between two lanes, it would read as the label of one of them.
    const reserved = isSlide
      ? []
      : drawing.arrows.map(({ path }) => ({ ...getPointOnPath(path, 0.5), ...PILL_ROOM }));
    const counting = placeAmong(quorum.label, cards, drawing, { ground, reserved });
    const isOnlyGround = (isSlide ? drawing.edges : outlines).length === 1;
    const isClear =
      counting &&
      (isOnlyGround || outlines.every((one) => isInHull(one, counting.box) === (one === ground)));
    const note = isClear ? counting : placeAmong(quorum.namingLabel, cards, drawing, { ground });
    if (note) {
      drawing.labels.push(note.box);
      notes.push({ kind: 'quorum', ...note, styleIndex: quorum.styleIndex });
    }
    return { ...quorum, path: getQuorumPath(cards, servers, waist) };
  });

  const contextPills = placePills(context, drawing, { isSlide, mayRepeat: isSlide });
  const pills = new Map([...strongPills, ...contextPills]);
  return {
    servers,
    clients,
    discTexts,
    partition,
    quorums,
    links: placeLinks(model, boxes, drawing, { isSlide, hasPartitionLine: partition !== null }),
    clientLinks: placeClientLinks(model, boxes, drawing),
    messages: placeMessages(pills, drawing).sort((a, b) => a.message.id - b.message.id),
    notes: notes.map((note) => markIfCrossed(note, drawing)),
  };
}

const listUsualLanes = (cards: readonly CenteredBox[], { bounds }: NodeLayout): readonly Path[] =>
  cards.flatMap((a, i) =>
    cards
      .slice(i + 1)
      .flatMap((b) => TRIANGLE_SIDES.map((side) => getStraightLane(a, b, side, bounds))),
  );
