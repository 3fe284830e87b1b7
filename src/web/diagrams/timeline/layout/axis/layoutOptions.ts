import type { TimelineModel } from '../../types/timelineModel';
import type { LaneLayout, LaneScale } from '../geometry/geometry';
import type { Fit } from '../labels/fit';

/** `even` gives each event the room that its labels need; `time` is to scale. */
export type Spacing = 'even' | 'time';

export interface LayoutOptions {
  /** The size of the plot, in em. */
  readonly width: number;
  readonly height: number;
  readonly spacing: Spacing;
  /** The factor that stretches the axis. Below 1, more events fit than have room for their labels. */
  readonly zoom: number;
  /** How far a few events may be spread to fill the width. */
  readonly maxStretch: number;
  /** Puts the lanes where another diagram has its rows. */
  readonly laneScale?: LaneScale | undefined;
  /** The room left of the plot, where the lanes have their names. */
  readonly nameWidth?: number;
  /** Fixes the axis of `time` spacing. */
  readonly timeRange?: readonly [from: number, to: number] | undefined;
  readonly fitToPage?: FitToPage | undefined;
}

/** Gives the positions that a slide shares with its neighbours, or null if it is fitted by itself. */
export type FitToPage = (
  model: TimelineModel,
  lanes: LaneLayout,
  room: LayoutOptions,
) => Fit | null;
