import { useMemo } from 'react';
import type { SlideOptions } from '#engine/session/lesson/slideOptions';
import { getForecast } from '#engine/session/views/forecast';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import {
  isPageSession,
  useDiagramSession,
  useSession,
  useSessionPart,
} from '../../hooks/useSession.ts';
import { buildSlidePlan, buildWhatIfPlan, findLastSlideOfPlan } from './slidePlan.ts';

/**
 * Returns the final state of a timeline that grows from slide to slide, from which the current
 * slide is laid out. Returns null for any other timeline.
 */
export function useSlidePlan(
  source: TimelineSource,
  options: SlideOptions,
  isPhone: boolean,
): TimelineModel | null {
  const { scenario, vocabulary } = source;
  const record = useSessionPart('record');
  const leftAtEvent = useSession(({ lesson }) => lesson.leftAtEvent);
  const slide = useSession(({ lesson }) => lesson.slide);
  const lastSlide = useMemo(() => findLastSlideOfPlan(scenario, slide), [scenario, slide]);
  const followsScript = options.isGrowing && leftAtEvent === null;
  const isWhatIf = options.isGrowing && leftAtEvent !== null;
  const scriptPlan = useMemo(
    () => (followsScript ? buildSlidePlan(scenario, lastSlide, vocabulary, isPhone) : null),
    [followsScript, scenario, lastSlide, vocabulary, isPhone],
  );
  const forecast = useMemo(
    () => (isWhatIf ? getForecast(record, source, 'always') : null),
    [isWhatIf, record, source],
  );
  // Playback of the user's change may end before the run is idle, and then needs no space for the
  // later events.
  const session = useDiagramSession();
  const hasStops = isWhatIf && !scenario.challenge && isPageSession(session);
  const lastStop = hasStops ? session.lessonPlayer.findWhatIfEnd() : undefined;
  const end = Math.max(source.eventIndex, lastStop ?? Infinity);
  const whatIfPlan = useMemo(() => {
    if (!forecast || leftAtEvent === null) return null;
    const eventIndex = Math.min(end, forecast.eventIndex);
    const snapshot = forecast.records.snapshotAt(eventIndex) ?? forecast.snapshot;
    const atEnd = { ...forecast, eventIndex, snapshot, scenario, vocabulary };
    return buildWhatIfPlan(atEnd, options, lastSlide, leftAtEvent, isPhone);
  }, [forecast, end, scenario, vocabulary, options, lastSlide, leftAtEvent, isPhone]);
  return scriptPlan ?? whatIfPlan;
}
