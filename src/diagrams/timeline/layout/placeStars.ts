import type { Box, Point } from '../../../lib/geometry';
import type { LabelPart } from '../types';
import type { TimelineLayout } from './layout';
import { findChoosingPhase } from './placePhases';

/** The disc on the vote that makes a value chosen. */
export interface PlacedStar extends Point {
  readonly step: number;
  readonly value: LabelPart | undefined;
}

/** In em. */
export const STAR_RADIUS = 0.68;

export function placeStars({
  model,
  phases,
  lanes,
  xOf,
}: Pick<TimelineLayout, 'model' | 'phases' | 'lanes' | 'xOf'>): readonly PlacedStar[] {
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
