import { useMemo } from 'react';
import { isRoutineMessage } from '../../cluster/presenters';
import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource';
import {
  buildCaptionedColumns,
  type CaptionedOptions,
} from '../../diagrams/timeline/model/columns/captionedColumns';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagrams/timeline/model/focusedTimeline';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel';
import type { PictureName } from '../../narration/facts/pictures';
import { useForecast } from './useForecast';
import { useTimelinePlan } from './useTimelinePlan';

/** What the timeline draws, besides the options of *Messages*. */
export interface PictureOptions extends CaptionedOptions {
  readonly picture: PictureName;
}

/**
 * The timeline of the sandbox and Home, as one of its three pictures.
 * @param messageOptions must keep its identity while nothing in it changes
 */
export function useTimelineModel(
  present: TimelineSource,
  {
    picture,
    slot,
    pannedBy,
    isBusy,
    describedEvent,
    evidence,
    followsScript,
    showsRoles,
    isPicked,
  }: PictureOptions,
  messageOptions: FocusedTimelineOptions,
): TimelineModel {
  const forecast = useForecast(present);
  const source = useMemo(
    () => (forecast ? { ...present, futureTrace: forecast.trace } : present),
    [present, forecast],
  );
  const model = useMemo(() => {
    if (picture !== 'ballots' && picture !== 'instances')
      return buildFocusedTimeline(source, messageOptions);
    const options = {
      slot,
      pannedBy,
      isBusy,
      describedEvent,
      evidence,
      followsScript,
      showsRoles,
      isPicked,
    };
    return buildCaptionedColumns(source, picture, options);
  }, [
    source,
    picture,
    slot,
    pannedBy,
    isBusy,
    describedEvent,
    evidence,
    followsScript,
    showsRoles,
    isPicked,
    messageOptions,
  ]);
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
