import { type ReactElement, useMemo } from 'react';
import { useTimelineClicks } from '../page/clicks/useTimelineClicks';
import { usePageSession, useSession } from '../page/hooks/useSession';
import { useTimelineReveal } from '../page/hooks/useTransition';
import { useTimelineSource } from '../panels/timeline/useTimelineSource';
import { BREAKPOINTS } from '../ui/breakpoints';
import type { SharedRows } from '../ui/diagrams/rowScale';
import type { TimelineModel } from '../ui/diagrams/timeline/model';
import { Timeline } from '../ui/diagrams/timeline/Timeline';
import { useMediaQuery } from '../ui/useMediaQuery';
import { buildSlideTimeline, findFocusStep } from './slideTimeline';
import type { SlideDisplay } from './useSlideDisplay';
import { useSlidePlan } from './useSlidePlan';

export function useSlideTimeline({ options, spotlight }: SlideDisplay): TimelineModel {
  const source = useTimelineSource();
  const { record } = usePageSession();
  const focusStep = useSession((state) => findFocusStep(state, record.getSlideEventIndex));
  const leftAtEvent = useSession(({ lesson }) => lesson.leftAtEvent);
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  const plan = useSlidePlan(source, options, isPhone);
  return useMemo(() => {
    const model = buildSlideTimeline(source, focusStep, options, spotlight, leftAtEvent, isPhone);
    // Columns keep their places without a plan.
    return plan && !plan.hasOnlyColumns && !model.hasOnlyColumns ? { ...model, plan } : model;
  }, [source, focusStep, options, spotlight, leftAtEvent, isPhone, plan]);
}

interface PresentationTimelineProps {
  readonly model: TimelineModel;
  readonly rows?: SharedRows | undefined;
}

/** The slide's sequence diagram. */
export function PresentationTimeline({ model, rows }: PresentationTimelineProps): ReactElement {
  const clicks = useTimelineClicks();
  const snapshot = useSession((state) => state.snapshot);
  const reveal = useTimelineReveal();
  return (
    <section className="slide-timeline" aria-label="Timeline" data-region="Timeline">
      <Timeline
        model={model}
        rows={rows}
        density="presentation"
        name={`Space-time diagram of ${snapshot.world.nodes.length} servers`}
        {...reveal}
        {...clicks}
      />
    </section>
  );
}
