import { CLUSTER_OPTIONS, type ClusterOptions } from '../options.ts';
import type { ClusterModel, Density, QuorumModel, ServerModel } from '../types.ts';
import { type Drawing, getBoxes, type PlacedNote } from './drawing.ts';
import { type CenteredBox, growBox, type Path } from './geometry.ts';
import type { CardBox, NodeLayout } from './nodeLayout.ts';
import { getPartition, type Partition } from './partitionLine.ts';
import { placeArrows, placeContextPills } from './placeArrows.ts';
import { type PlacedLink, placeClientLinks, placeCutNotes, placeLinks } from './placeLinks.ts';
import { type PlacedMessage, placeMessages } from './placeMessages.ts';
import { markIfCrossed } from './placeNotes.ts';
import { placeChosenNotes, placeQuorumNotes } from './placeQuorumNotes.ts';
import { type DiscText, type PlacedClient, placeClients, placeDiscTexts } from './placeTexts.ts';
import { getOutline, getQuorumPath, levelFeet, QUORUM_MARGIN } from './quorumGround.ts';
import { trimCard } from './textLayout.ts';

export interface Scene {
  readonly servers: readonly CardBox[];
  readonly clients: readonly PlacedClient[];
  /**
   * The text next to each server's circle, in the order of the servers. Empty if the servers are
   * drawn as cards.
   */
  readonly discTexts: readonly DiscText[];
  readonly links: readonly PlacedLink[];
  readonly clientLinks: readonly Path[];
  /**
   * The line between the two sides of a network partition, which is drawn instead of the individual
   * cut links. Null if no such line is drawn.
   */
  readonly partition: Partition | null;
  /** The majorities, each with the SVG path of the shape around its members. */
  readonly quorums: readonly (QuorumModel & { readonly path: string })[];
  /**
   * The messages with their positions. They are sorted by id, so that their DOM elements keep their
   * order and keyboard focus between frames.
   */
  readonly messages: readonly PlacedMessage[];
  readonly notes: readonly PlacedNote[];
}

/**
 * Lays out one frame of the cluster diagram. It places the links, messages, majority outlines and
 * text annotations around the servers and clients, whose positions come from `layout`.
 */
export function layoutScene(model: ClusterModel, layout: NodeLayout, density: Density): Scene {
  const options = CLUSTER_OPTIONS[density];
  const scene = placeAll(model, layout, options);
  if (!lacksCitedPill(scene)) return scene;
  // A message that the caption refers to has no label. To make space, drop the clients' pending
  // requests and the extra lines of the servers' texts.
  const clients = model.clients.map((client) => ({ ...client, request: undefined }));
  const quiet = model.servers.map((server) => ({ ...server, isActive: false }));
  const brief = placeAll({ ...model, clients, servers: quiet, subject: null }, layout, options);
  if (!lacksCitedPill(brief)) return brief;
  // If that is not enough, also drop most of the running servers' text, because the log shows their
  // state too.
  const servers = model.servers.map((one) =>
    one.status === 'up'
      ? { ...one, discRows: one.discRows?.filter((row) => row.isHigherPromise) ?? [] }
      : one,
  );
  return placeAll({ ...model, clients, servers }, layout, options);
}

function lacksCitedPill({ messages }: Scene): boolean {
  const labelled = messages.flatMap(({ message, visibleLines }) =>
    visibleLines > 0 ? [message.group] : [],
  );
  return messages.some(
    ({ message, isBlocked }) => message.isCited && !isBlocked && !labelled.includes(message.group),
  );
}

/**
 * Lays out the servers, clients, text annotations, arrows and links in successive passes. Each pass
 * avoids what earlier passes have placed, so the most important elements come first.
 */
function placeAll(model: ClusterModel, layout: NodeLayout, options: ClusterOptions): Scene {
  const { drawing: withNodes, ...nodes } = placeNodes(model, layout, options);
  // Notes on chosen values are placed before the messages, so that messages do not move them. If
  // there is a title, it names the chosen value instead.
  const withChosen = layout.title ? withNodes : placeChosenNotes(model.chosen, withNodes);
  const { drawing: withArrows, pale } = placeArrows(model, withChosen);
  const withCuts = placeCutNotes(model, withArrows);
  const withQuorums = placeQuorumNotes(model.quorums, withCuts);
  const drawing = placeContextPills(pale, withQuorums);
  return {
    ...nodes,
    links: placeLinks(model, drawing),
    clientLinks: placeClientLinks(model, drawing),
    messages: placeMessages(drawing).sort((a, b) => a.message.id - b.message.id),
    notes: drawing.notes.map((note) => markIfCrossed(note, drawing)),
  };
}

interface PlacedNodes
  extends Pick<Scene, 'servers' | 'clients' | 'discTexts' | 'partition' | 'quorums'> {
  readonly drawing: Drawing;
}

/**
 * Places the parts of the diagram whose positions do not depend on messages: the servers and
 * clients with their texts, the shapes around majorities, and the line that shows a partition.
 */
function placeNodes(model: ClusterModel, layout: NodeLayout, options: ClusterOptions): PlacedNodes {
  const servers = layout.servers.map((box, i) => trimCard(box, model.servers[i] as ServerModel));
  const clients = placeClients(model, layout);
  const nodes = [...servers, ...clients.map(({ box }) => box)];
  const boxes = new Map<number, CenteredBox>([
    ...model.servers.map(({ id }, i) => [id, servers[i] as CenteredBox] as const),
    ...clients.flatMap(({ members, box }) => members.map(({ id }) => [id, box] as const)),
  ]);

  const isRing = model.groups.length === 0;
  const partition = isRing ? getPartition(model, layout) : null;
  const waist = partition ? options.quorumWaist : 0;
  const getCards = (quorum: QuorumModel): readonly CenteredBox[] =>
    getBoxes({ boxes }, quorum.servers);
  const quorums = model.quorums.map((quorum) => ({
    ...quorum,
    path: getQuorumPath(getCards(quorum), servers, waist),
  }));
  const outlines = model.quorums.map((quorum) =>
    getOutline(levelFeet(getCards(quorum)).map((card) => growBox(card, QUORUM_MARGIN - waist))),
  );

  const { bounds, title, groups } = layout;
  const titles = [...(title ? [title] : []), ...groups.map(({ titleBox }) => titleBox)];
  const discTexts = placeDiscTexts(model, layout, [...nodes, ...titles], partition?.line);
  const drawing: Drawing = {
    options,
    bounds,
    hasRoleGroups: !isRing,
    nodes,
    boxes,
    triangle: isRing && servers.length <= 3 ? servers : [],
    partition,
    outlines,
    edges: partition ? [...outlines, partition.line] : outlines,
    labels: [...titles, ...discTexts.flatMap(({ rows, box }) => (rows.length > 0 ? box : []))],
    notes: [],
    arrows: [],
  };
  return { servers, clients, discTexts, partition, quorums, drawing };
}
