import { useMemo } from 'react';
import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { isExperiment } from '../../run/history/slides';
import { SANDBOX_SPEED } from '../../session/state/speed';
import { type Forecast, getForecast } from '../../session/views/forecast';

/** At a higher speed, a request is over before anyone could follow it. */
const MAX_FORECAST_SPEED = 5 * SANDBOX_SPEED;

/** The run as it will be when autoplay comes to rest. Null if that is not known. */
export function useForecast(source: TimelineSource): Forecast | null {
  const record = useSessionPart('record');
  const followsScript = useSession(
    ({ lesson }) => lesson.slides > 0 && lesson.leftAtSlide === null,
  );
  const mayBegin = useSession(({ player, speed, captionTopic, trace, eventIndex }) =>
    player === 'autoplaying'
      ? speed <= MAX_FORECAST_SPEED
      : // Stepping by phase needs the room as well, from the request on.
        typeof captionTopic === 'object' || trace.requests.at(-1)?.eventIndex === eventIndex,
  );
  // A lesson's captions decide for themselves what is in view.
  const isLesson = followsScript && !isExperiment(source.scenario);
  const isLive = !isLesson && source.snapshot === record.snapshotAt(source.eventIndex);
  return useMemo(
    () => (isLive ? getForecast(record, source, mayBegin || followsScript) : null),
    [isLive, record, source, mayBegin, followsScript],
  );
}
