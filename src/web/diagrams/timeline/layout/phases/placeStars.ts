import type { Box, Point } from '#lib/geometry';
import type { LabelPart } from '../../types/marks';
import type { TimelineModel } from '../../types/timelineModel';
import type { LaneLayout } from '../geometry/geometry';
import type { StepScale } from '../labels/labelCandidates';
import type { PlacedPhase } from './placePhases';
import { findChoosingPhase } from './placePhases';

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

export function placeStars({ model, phases, lanes, xOf }: PlacedRound): readonly PlacedStar[] {
  const drawn = phases.map(({ phase }) => phase);
  return model.notes.flatMap((note) => {
    const phase = findChoosingPhase(note, drawn);
    const { step } = note.at;
    return phase ? { step, value: phase.tally.value, x: xOf(step), y: lanes.yOf(note.lane) } : [];
  });
}

export const getStarBox = ({ x, y }: PlacedStar): Box => ({
  x: x - STAR_RADIUS,
  y: y - STAR_RADIUS,
  width: 2 * STAR_RADIUS,
  height: 2 * STAR_RADIUS,
});
