import { pairs } from 'd3-array';
import type { StripRole } from '#engine/session/views/stripRoles';
import type { Point } from '#lib/geometry';
import { getLoopPoints, trimToPills } from '../inspector/roles/edgeGeometry.ts';
import { getCentre, type PlacedEdge, type PlacedState } from '../inspector/roles/machineLayout.ts';
import { leadsTo, type RowStates } from './rowStates.ts';

type Move = readonly [from: PlacedState, to: PlacedState];

/** How far from a pill's end an arc meets it, in em. A jump passes outside the detour's arc. */
const INSET = { arc: 1.1, jump: 0.4 };
/** An arc needs this much room beside its state for its corner and its tip. */
const MIN_ARC_RUN = 0.9;
/** Opposite arrows between two neighbours run this far from the middle. */
const TWO_WAY_OFFSET = 0.35;
const LOW_JUMP_HEIGHT = 0.7;

/**
 * The usual path, the way back, the way through the state above it, and the transition just taken.
 * @param above the state off the usual path, as wide as it is with its discs
 */
export function getRowArrows(
  role: StripRole,
  { fork, join }: RowStates,
  path: readonly PlacedState[],
  above: PlacedState | null,
): readonly PlacedEdge[] {
  const states = above ? [...path, above] : path;

  function findMove(fromName: string | undefined, toName: string | undefined): Move[] {
    const from = states.find(({ name }) => name === fromName);
    const to = states.find(({ name }) => name === toName);
    return from && to && leadsTo(role, from.name, to.name) ? [[from, to]] : [];
  }

  /** Each side of the state above has room for one arrow, so the one just taken replaces the usual one. */
  function getTrack([from, to]: Move): string {
    const isArc = from === above || to === above;
    if (!isArc) return `${from.name} ${to.name}`;
    if (from === to) return 'left';
    const [upper, lower] = from === above ? [from, to] : [to, from];
    return isLeftOf(lower, upper) ? 'left' : 'right';
  }

  const [taken] = findMove(role.main?.from, role.main?.to);
  // A detour is a way back of its own.
  const waysBack = join
    ? []
    : path.slice(0, -1).flatMap(({ name }) => findMove(path.at(-1)?.name, name));
  const candidates: readonly Move[] = [
    ...pairs(path),
    ...waysBack.slice(0, 1),
    ...findMove(fork, above?.name),
    ...findMove(above?.name, join),
    ...(taken ? [taken] : []),
  ];
  const moves = [...new Map(candidates.map((move) => [getTrack(move), move])).values()];

  function getJumpEnd(state: PlacedState): Point {
    const centre = getCentre(state);
    return state.name === join ? { ...centre, x: state.x + INSET.jump } : centre;
  }

  function getCorners([from, to]: Move): readonly Point[] {
    if (to === above) return getArc(from, to);
    if (from === above) return getArc(to, from).toReversed();
    const distance = path.indexOf(to) - path.indexOf(from);
    if (Math.abs(distance) > 1) {
      const y = above ? 0 : from.y - LOW_JUMP_HEIGHT;
      const tail = getJumpEnd(from);
      const tip = getJumpEnd(to);
      return [tail, { ...tail, y }, { ...tip, y }, tip];
    }
    const isTwoWay = moves.some((other) => other[0] === to && other[1] === from);
    const offset = isTwoWay ? distance * TWO_WAY_OFFSET : 0;
    return [from, to].map(getCentre).map(({ x, y }) => ({ x, y: y - offset }));
  }

  return moves.map((move) => {
    const [from, to] = move;
    const corner = from.name === join ? 'left corner' : 'right corner';
    const loop = from === above ? 'left' : corner;
    return {
      id: `${from.name} ${to.name}`,
      points: from === to ? getLoopPoints(from, loop) : trimToPills(getCorners(move), from, to),
      isTaken: move === taken,
      isTipless: to.shape === 'word' && join !== undefined,
    };
  });
}

const isLeftOf = (a: PlacedState, b: PlacedState): boolean => getCentre(a).x < getCentre(b).x;

/** Leads up from a state on the path, and then sideways into the state above. */
function getArc(lower: PlacedState, upper: PlacedState): readonly Point[] {
  const x = isLeftOf(lower, upper)
    ? Math.min(lower.x + INSET.arc, upper.x - MIN_ARC_RUN)
    : Math.max(lower.x + lower.width - INSET.arc, upper.x + upper.width + MIN_ARC_RUN);
  const end = getCentre(upper);
  return [{ x, y: getCentre(lower).y }, { x, y: end.y }, end];
}
