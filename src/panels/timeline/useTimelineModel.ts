import { useMemo } from 'react';
import { isRoutineMessage } from '../../cluster/presenters';
import type { TimelineSource } from '../../diagrams/timeline/model/buildTimelineModel';
import { withCitedColumns } from '../../diagrams/timeline/model/citedColumns';
import { withClientRequests } from '../../diagrams/timeline/model/clientRequests';
import {
  buildBallotsTimeline,
  buildInstancesTimeline,
} from '../../diagrams/timeline/model/columnTimeline';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagrams/timeline/model/focusedTimeline';
import type { TimelineModel } from '../../diagrams/timeline/types';
import { findCurrentSlot } from '../../narration/facts/currentSlot';
import type { PictureName } from '../../narration/facts/pictures';
import { isManualExperiment } from '../../run/history/slides';
import { useForecast } from './useForecast';
import { useTimelinePlan } from './useTimelinePlan';

/** What the timeline draws, besides the options of *Messages*. */
export interface PictureOptions {
  readonly picture: PictureName;
  /** The slot that the user has picked for *Ballots*. */
  readonly slot: number | null;
  readonly pannedBy: number;
  /** The event that the user has stepped to or selected. */
  readonly describedEvent?: number | undefined;
  /** Whether Keep sending is on. */
  readonly isBusy?: boolean;
}

/**
 * The timeline of the sandbox and Home, as one of its three pictures.
 * @param messageOptions must keep its identity while nothing in it changes
 */
export function useTimelineModel(
  present: TimelineSource,
  { picture, slot, pannedBy, isBusy, describedEvent }: PictureOptions,
  messageOptions: FocusedTimelineOptions,
): TimelineModel {
  const forecast = useForecast(present);
  const source = useMemo(
    () => (forecast ? { ...present, futureTrace: forecast.trace } : present),
    [present, forecast],
  );
  const model = useMemo(() => {
    const finishColumns = (columns: TimelineModel): TimelineModel =>
      withCitedColumns(withClientRequests(columns, source), messageOptions.evidence);
    if (picture === 'instances')
      return finishColumns(
        buildInstancesTimeline(source, {
          pannedBy,
          isBusy,
          showsMessages: true,
          explainsWaiting: true,
        }),
      );
    if (picture !== 'ballots') return buildFocusedTimeline(source, messageOptions);
    return finishColumns(
      buildBallotsTimeline(source, slot ?? findCurrentSlot(source, picture), {
        pannedBy,
        describedEvent,
        followsLosers: true,
        marksBrokenRule: true,
        showsElections: isManualExperiment(source.scenario),
      }),
    );
  }, [source, picture, slot, pannedBy, isBusy, describedEvent, messageOptions]);
  const plan = useTimelinePlan(source, model, messageOptions, forecast);
  return useMemo(
    () => (plan ? { ...addPlannedArrows(source, model, plan, messageOptions), plan } : model),
    [source, model, plan, messageOptions],
  );
}

/** A routine message is drawn only if something comes of it. The plan tells that in time for it to travel. */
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
