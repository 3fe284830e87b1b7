import { isBeTheNetwork } from '#engine/scenario/runKinds';
import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { type Forecast, getForecast } from '#engine/session/views/forecast';
import { isRoutineMessage } from '#protocols/registry/presenters';
import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource.ts';
import { buildCaptionedColumns } from '../../diagrams/timeline/model/columns/captionedColumns.ts';
import { buildWaitingColumns } from '../../diagrams/timeline/model/columns/waitingColumns.ts';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagrams/timeline/model/focusedTimeline.ts';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import type { TimelineOptions } from './timelineOptions.ts';
import { findPlan } from './timelinePlan.ts';

/**
 * The current model of the timeline (*Messages*, *Ballots* or *Instances*), together with its plan.
 * The plan is the timeline as it will look later, which lets the layout reserve space in advance.
 */
export interface PlannedTimeline {
  readonly source: TimelineSource;
  readonly options: TimelineOptions;
  readonly model: TimelineModel;
  readonly plan: TimelineModel | null;
}

export function planTimeline(
  present: TimelineSource,
  options: TimelineOptions,
  record: CurrentBranchReader,
): PlannedTimeline {
  if (isBeTheNetwork(present.scenario) && options.picture === 'ballots') {
    const model = buildWaitingColumns(present, options.columns);
    return { source: present, options, model, plan: null };
  }
  const forecast = findForecast(present, options, record);
  const source = forecast ? { ...present, futureTrace: forecast.trace } : present;
  const { picture } = options;
  const model =
    picture === 'ballots' || picture === 'instances'
      ? buildCaptionedColumns(source, picture, options.columns)
      : buildFocusedTimeline(source, options.messages);
  const plan = forecast && findPlan(source, model, options, forecast);
  return { source, options, model, plan };
}

/**
 * Returns the timeline model to draw, with its plan (the timeline as it will look later) attached.
 * The layout takes its positions from the plan, so arrows do not move as new ones appear.
 */
export function attachPlan({ source, options, model, plan }: PlannedTimeline): TimelineModel {
  const planned = plan
    ? { ...addPlannedArrows(source, model, plan, options.messages), plan }
    : model;
  return options.isNewRun ? { ...planned, keepsRoomBelowClients: true } : planned;
}

function findForecast(
  present: TimelineSource,
  { forecastUse }: TimelineOptions,
  record: CurrentBranchReader,
): Forecast | null {
  if (forecastUse === null) return null;
  // A panel whose rendering is throttled may still show a branch that the session has left.
  const isOnCurrentBranch = present.snapshot === record.snapshotAt(present.eventIndex);
  return isOnCurrentBranch ? getForecast(record, present, forecastUse) : null;
}

/**
 * Adds the in-flight routine messages, such as heartbeats, that the future timeline `plan` draws. A
 * routine message is drawn only if it turns out to have an effect. The plan reveals that early
 * enough to show the message in flight.
 */
function addPlannedArrows(
  source: TimelineSource,
  model: TimelineModel,
  plan: TimelineModel,
  options: FocusedTimelineOptions,
): TimelineModel {
  const { wires } = source.snapshot.world;
  const isDrawnIn = ({ arrows }: TimelineModel, id: number): boolean =>
    arrows.some((arrow) => arrow.id === id);
  const missing = wires
    .filter(({ id, message }) => isRoutineMessage(message) && isDrawnIn(plan, id))
    .filter(({ id }) => !isDrawnIn(model, id));
  if (missing.length === 0) return model;
  const pinned = [...(options.pinned ?? []), ...missing.map(({ id }) => id)];
  return buildFocusedTimeline(source, { ...options, pinned });
}
