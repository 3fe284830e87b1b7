import { useMemo } from 'react';
import type { TimelineSource } from '../diagram-models/timeline/buildTimelineModel';
import { useSession, useSessionPart } from '../page/hooks/useSession';
import type { SlideOptions } from '../session/lesson/slideOptions';
import { getForecast } from '../session/views/forecast';
import type { TimelineModel } from '../ui/diagrams/timeline/model';
import { buildSlidePlan, buildWhatIfPlan, findLastSlideOfPlan } from './slidePlan';

/** What a growing timeline will grow into. Null for any other timeline. */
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
    () => (isWhatIf ? getForecast(record, source, true) : null),
    [isWhatIf, record, source],
  );
  const whatIfPlan = useMemo(
    () =>
      forecast && leftAtEvent !== null
        ? buildWhatIfPlan({ ...forecast, scenario, vocabulary }, options, leftAtEvent, isPhone)
        : null,
    [forecast, scenario, vocabulary, options, leftAtEvent, isPhone],
  );
  return scriptPlan ?? whatIfPlan;
}
