import { useMemo } from 'react';
import type { TimelineSource } from '../../diagram-models/timeline/buildTimelineModel';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagram-models/timeline/focusedTimeline';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { getForecast } from '../../session/playback/forecast';
import { SANDBOX_SPEED } from '../../session/sandbox/newRun';
import type { TimelineModel } from '../../ui/diagrams/timeline/model';

/** At a higher speed, a request is over before anyone could follow it. */
const MAX_FORECAST_SPEED = 5 * SANDBOX_SPEED;

/** A fault can make a request so long that its beginning, on which a stepped run dwells, would be squeezed into a corner. */
const MIN_SHARE_AFTER_FAULT = 0.65;

/**
 * The sandbox's timeline, with the room reserved that it will need when autoplay comes to rest.
 * @param options must keep its identity while nothing in it changes
 */
export function useFocusedTimeline(
  source: TimelineSource,
  options: FocusedTimelineOptions,
): TimelineModel {
  const record = useSessionPart('record');
  const mayBegin = useSession(({ player, speed, captionTopic, trace, eventIndex }) =>
    player === 'autoplaying'
      ? speed <= MAX_FORECAST_SPEED
      : // Stepping by phase needs the room as well, from the request on.
        typeof captionTopic === 'object' || trace.requests.at(-1)?.eventIndex === eventIndex,
  );
  // A script's captions decide for themselves what is in view.
  const isScripted = useSession(({ lesson }) => lesson.slides > 0 && lesson.leftAtSlide === null);
  const { filter, zoom, minMessages, isBare, lastStep } = options;
  const { scenario, vocabulary } = source;
  const isLive =
    !isScripted &&
    lastStep === undefined &&
    source.snapshot === record.snapshotAt(source.eventIndex);
  const forecast = useMemo(
    () => (isLive ? getForecast(record, source, mayBegin) : null),
    [isLive, record, source, mayBegin],
  );
  const model = useMemo(() => buildFocusedTimeline(source, options), [source, options]);
  // A plan is of use only to a picture of its own kind.
  const markedSlot = model.contest?.slot ?? 'none';
  const plan = useMemo(
    () =>
      forecast &&
      buildFocusedTimeline(
        { ...forecast, scenario, vocabulary },
        { filter, zoom, minMessages, isBare, markedSlot },
      ),
    [forecast, scenario, vocabulary, filter, zoom, minMessages, isBare, markedSlot],
  );
  const isSteppingAfterFault = useSession(
    ({ playing, trace }) =>
      !playing && (trace.actions.at(-1) ?? 0) > (trace.requests.at(-1)?.eventIndex ?? 0),
  );
  const minShare = isSteppingAfterFault && !model.contest ? MIN_SHARE_AFTER_FAULT : 0;
  const hasPlan = plan !== null && model.arrows.length >= minShare * plan.arrows.length;
  return useMemo(() => (hasPlan ? { ...model, plan } : model), [model, plan, hasPlan]);
}
