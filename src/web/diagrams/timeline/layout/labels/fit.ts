import type { TimelineArrow } from '../../types/marks.ts';
import type { TimelineModel } from '../../types/timelineModel.ts';
import type { StepScale } from './labelCandidates.ts';
import type { LabelForm, LabelRequest } from './labelRequests.ts';
import type { PlacedLabel } from './placement.ts';

/** Where the steps stand on the axis, and the labels for which that leaves room. */
export interface Fit {
  /** The part of the model that is in view. */
  readonly model: TimelineModel;
  readonly requests: readonly LabelRequest[];
  /** The labels with the positions that the axis has kept free for them. */
  readonly reserved: readonly PlacedLabel[];
  readonly xOf: StepScale;
  readonly detail: Detail;
  /** The arrows of the picture that the run will grow into, if the positions were taken from that. */
  readonly plannedArrows?: readonly TimelineArrow[];
}

/**
 * How much the timeline's labels say: the length of their wording, and the keys of the labels that
 * are left out.
 */
export interface Detail {
  readonly form: LabelForm;
  readonly omitted?: ReadonlySet<string>;
}
