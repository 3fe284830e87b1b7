import type { Box, Point } from '#lib/geometry';
import type { LabelPart } from '../../types/marks.ts';
import type { TimelineModel } from '../../types/timelineModel.ts';
import type { LaneLayout } from '../geometry/geometry.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import type { PlacedPhase } from './placePhases.ts';
import { findChoosingPhase } from './placePhases.ts';

/** The disc on the vote that makes a value chosen. */
export interface PlacedStar extends Point {
  readonly step: number;
  readonly value: LabelPart | undefined;
}

interface PlacedRound {
  readonly model: TimelineModel;
  readonly phases: readonly PlacedPhase[];
  readonly lanes: LaneLayout;
  readonly xOf: StepScale;
}

/** The radius of the star's disc, in em. */
export const STAR_RADIUS = 0.68;
/** The radius of a violation's ring, which surrounds a star at the same event. */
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
