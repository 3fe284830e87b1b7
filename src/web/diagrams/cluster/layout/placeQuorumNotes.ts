/*
 * Places the cluster diagram's notes that say which value is chosen, and what each outlined
 * majority did.
 */

import type { ChosenModel, QuorumModel } from '../types.ts';
import { addNote, type Drawing, getBoxes, type PlacedNote } from './drawing.ts';
import { POSITIONS } from './findPill.ts';
import { type CenteredBox, getPointOnPath, isInHull, type Path } from './geometry.ts';
import { placeAmong } from './placeNotes.ts';
import { TRIANGLE_SIDES } from './routeArrows.ts';
import { getStraightRoute } from './routes.ts';

/**
 * The size, in em, of the area at the middle of an arrow that labels about majorities and chosen
 * values avoid. The arrow's own label usually goes there.
 */
const PILL_ROOM = { width: 9, height: 2.6 };
/**
 * The size, in em, of the areas along an arrow that a chosen value's label avoids. Text there would
 * be mistaken for the arrow's own label.
 */
const ROUTE_ROOM = { width: 3, height: 4 };

const getPillRoom = (route: Path): CenteredBox => ({ ...getPointOnPath(route, 0.5), ...PILL_ROOM });

/**
 * Adds the notes that say which value is chosen. These notes stay on screen longer than any
 * message, so they avoid the paths that later arrows will take.
 */
export function placeChosenNotes(choices: readonly ChosenModel[], start: Drawing): Drawing {
  const routes = listUsualRoutes(start);
  const reserved = routes.flatMap((route) => [
    getPillRoom(route),
    ...POSITIONS.map((position) => ({ ...getPointOnPath(route, position), ...ROUTE_ROOM })),
  ]);
  let drawing = start;
  for (const { label, servers } of choices) {
    const withRoutes = { ...drawing, edges: [...drawing.edges, ...routes] };
    const place = placeAmong(label, getBoxes(drawing, servers), withRoutes, { reserved });
    drawing = addNote(drawing, place && { kind: 'chosen', ...place });
  }
  return drawing;
}

const listUsualRoutes = ({ triangle, bounds }: Drawing): readonly Path[] =>
  triangle.flatMap((a, i) =>
    triangle
      .slice(i + 1)
      .flatMap((b) => TRIANGLE_SIDES.map((side) => getStraightRoute(a, b, side, bounds))),
  );

export const placeQuorumNotes = (quorums: readonly QuorumModel[], start: Drawing): Drawing =>
  quorums.reduce(
    (drawing, quorum, i) =>
      addNote(drawing, findQuorumNote(quorum, start.outlines[i] as Path, drawing)),
    start,
  );

/**
 * Returns the note that says what a majority did, or null if it fits nowhere. If the note clearly
 * belongs to the majority's outline, it gives a count, such as "2 of 3 accepted". Otherwise it
 * names the servers.
 * @param ground the outline around the majority
 */
function findQuorumNote(quorum: QuorumModel, ground: Path, drawing: Drawing): PlacedNote | null {
  const { options, outlines, edges, arrows } = drawing;
  const cards = getBoxes(drawing, quorum.servers);
  const reserved = options.reservesArrowMiddles ? arrows.map(({ path }) => getPillRoom(path)) : [];
  const counting = placeAmong(quorum.label, cards, drawing, { ground, reserved });
  const grounds = options.partitionCountsAsGround ? edges : outlines;
  const isOnlyOnItsGround = (box: CenteredBox): boolean =>
    outlines.every((outline) => isInHull(outline, box) === (outline === ground));
  const isClear = counting && (grounds.length === 1 || isOnlyOnItsGround(counting.box));
  const place = isClear ? counting : placeAmong(quorum.namingLabel, cards, drawing, { ground });
  return (
    place && { kind: 'quorum', ...place, members: quorum.servers, styleIndex: quorum.styleIndex }
  );
}
