import type { Box, Point } from '#lib/geometry';
import type { LabelPart } from '../../types/marks.ts';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import type { LaneLayout } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import type { PlacedPhase } from './placePhases.ts';
import { findChoosingPhase } from './placePhases.ts';

/** The star badge on a server's lane that marks the vote by which a value becomes chosen. */
export interface PlacedStar extends Point {
  readonly step: number;
  readonly value: LabelPart | undefined;
}

interface PlacedRound {
  readonly model: ArrowTimeline;
  readonly phases: readonly PlacedPhase[];
  readonly lanes: LaneLayout;
  readonly xOf: StepScale;
}

/** The radius, in em, of the star badge that marks the vote by which a value becomes chosen. */
export const STAR_RADIUS = 0.68;
/**
 * The radius, in em, of the ring that marks a violation on a server's lane. It is large enough to
 * surround the star for a value chosen in the same event.
 */
export const RING_RADIUS = 0.92;

export function placeStars({ model, phases, lanes, xOf }: PlacedRound): readonly PlacedStar[] {
  const drawn = phases.map(({ phase }) => phase);
  return model.notes.flatMap((note) => {
    const phase = findChoosingPhase(note, drawn);
    const { step } = note.at;
    return phase ? { step, value: phase.tally.value, x: xOf(step), y: lanes.yOf(note.lane) } : [];
  });
}

const getBoxAround = ({ x, y }: Point, radius: number): Box => ({
  x: x - radius,
  y: y - radius,
  width: 2 * radius,
  height: 2 * radius,
});

export const getStarBox = (star: PlacedStar): Box => getBoxAround(star, STAR_RADIUS);

export const getRingBoxes = ({ model, lanes, xOf }: Omit<PlacedRound, 'phases'>): Box[] =>
  model.markers.flatMap(({ at, lane }) =>
    lane === undefined ? [] : getBoxAround({ x: xOf(at.step), y: lanes.yOf(lane) }, RING_RADIUS),
  );
