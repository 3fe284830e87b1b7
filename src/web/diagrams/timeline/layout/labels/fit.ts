import type { TimelineArrow } from '../../types/marks.ts';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import type { StepScale } from './labelCandidates.ts';
import type { LabelForm, LabelRequest } from './labelRequests.ts';
import type { PlacedLabel } from './placement.ts';

/**
 * The horizontal layout of a timeline: the x position of each step, and the labels that it has
 * space for.
 */
export interface Fit {
  /** The part of the model that is in view. */
  readonly model: ArrowTimeline;
  readonly requests: readonly LabelRequest[];
  /**
   * The labels for which space was reserved when the events were spread along the axis. Each has
   * the position that was reserved for it.
   */
  readonly reserved: readonly PlacedLabel[];
  readonly xOf: StepScale;
  readonly detail: Detail;
  /**
   * If the positions were taken from the timeline as it will look once the run has played on, this
   * holds the arrows of that later timeline.
   */
  readonly plannedArrows?: readonly TimelineArrow[];
}

/**
 * How detailed the timeline's labels are: the form of their text, and the keys of the labels that
 * are omitted.
 */
export interface Detail {
  readonly form: LabelForm;
  readonly omitted?: ReadonlySet<string>;
}
