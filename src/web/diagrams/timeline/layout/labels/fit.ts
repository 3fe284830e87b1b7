import type { TimelineArrow } from '../../types/marks';
import type { TimelineModel } from '../../types/timelineModel';
import type { StepScale } from './labelCandidates';
import type { LabelForm, LabelRequest } from './labelRequests';
import type { PlacedLabel } from './placement';

/** Where the steps stand on the axis, and the labels for which that leaves room. */
export interface Fit {
  /** The part of the model that is in view. */
  readonly model: TimelineModel;
  readonly requests: readonly LabelRequest[];
  /** Positions that are known to be free. */
  readonly reserved: readonly PlacedLabel[];
  readonly xOf: StepScale;
  readonly detail: Detail;
  /** The arrows of the plan, if the positions come from one. */
  readonly plannedArrows?: readonly TimelineArrow[];
}

/** How much is labelled. */
export interface Detail {
  readonly form: LabelForm;
  readonly omitted?: ReadonlySet<string>;
}
