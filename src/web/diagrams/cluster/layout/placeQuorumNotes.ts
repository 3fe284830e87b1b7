/* The notes that say what is chosen, and what each outlined majority did. */

import type { ChosenModel, QuorumModel } from '../types.ts';
import { addNote, type Drawing, getBoxes, type PlacedNote } from './drawing.ts';
import { POSITIONS } from './findPill.ts';
import { type CenteredBox, getPointOnPath, isInHull, type Path } from './geometry.ts';
import { placeAmong } from './placeNotes.ts';
import { TRIANGLE_SIDES } from './routeArrows.ts';
import { getStraightRoute } from './routes.ts';

/** The room kept free at the middle of an arrow's path, where its label usually stands. */
const PILL_ROOM = { width: 9, height: 2.6 };
/** The room kept free along the rest of an arrow's path, where a note would read as its label. */
const ROUTE_ROOM = { width: 3, height: 4 };

const getPillRoom = (route: Path): CenteredBox => ({ ...getPointOnPath(route, 0.5), ...PILL_ROOM });

/** Places the notes that say which value is chosen. They outlast the messages, so they keep off the paths that later arrows will take. */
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
 * Places the note that says what a majority did. The note only counts the members if it clearly
 * belongs to their outline, `ground`, and otherwise names them.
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
