import { isBeTheNetwork } from '#engine/scenario/runKinds';
import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { type Forecast, getForecast } from '#engine/session/views/forecast';
import { isRoutineMessage } from '#protocols/registry/presenters';
import { buildCaptionedColumns } from '../../diagrams/timeline/model/columns/captionedColumns.ts';
import { buildWaitingColumns } from '../../diagrams/timeline/model/columns/waitingColumns.ts';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagrams/timeline/model/focusedTimeline.ts';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import type { ArrowTimeline, TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import type { TimelineOptions } from './timelineOptions.ts';
import { findColumnsPlan, findPlan } from './timelinePlan.ts';

/** The timeline's model, with the plan of *Messages*, which `attachPlan` adds to it. */
export interface PlannedTimeline {
  readonly source: TimelineSource;
  readonly options: TimelineOptions;
  readonly model: TimelineModel;
  readonly plan: ArrowTimeline | null;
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
  if (picture === 'ballots' || picture === 'instances') {
    const plan = forecast && findColumnsPlan(source, options, forecast);
    const model = { ...buildCaptionedColumns(source, picture, options.columns), plan };
    return { source, options, model, plan: null };
  }
  const model = buildFocusedTimeline(source, options.messages);
  const plan = forecast && findPlan(source, model, options, forecast);
  return { source, options, model, plan };
}

/** Returns the model to draw. */
export function attachPlan({ source, options, model, plan }: PlannedTimeline): TimelineModel {
  if (model.view === 'columns') return model;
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
 * Adds the in-flight routine messages, such as heartbeats, that the plan draws. A
 * routine message is drawn only if it turns out to have an effect. The plan reveals that early
 * enough to show the message in flight.
 */
function addPlannedArrows(
  source: TimelineSource,
  model: ArrowTimeline,
  plan: ArrowTimeline,
  options: FocusedTimelineOptions,
): ArrowTimeline {
  const { wires } = source.snapshot.world;
  const isDrawnIn = ({ arrows }: ArrowTimeline, id: number): boolean =>
    arrows.some((arrow) => arrow.id === id);
  const missing = wires
    .filter(({ id, message }) => isRoutineMessage(message) && isDrawnIn(plan, id))
    .filter(({ id }) => !isDrawnIn(model, id));
  if (missing.length === 0) return model;
  const pinned = [...(options.pinned ?? []), ...missing.map(({ id }) => id)];
  return buildFocusedTimeline(source, { ...options, pinned });
}
