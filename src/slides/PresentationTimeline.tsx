import { type ReactElement, useMemo } from 'react';
import { useTimelineClicks } from '../page/clicks/useTimelineClicks';
import { useDiagramSession, useSession } from '../page/hooks/useSession';
import { useTimelineMotion } from '../page/hooks/useTransition';
import { useTimelineSource } from '../panels/timeline/useTimelineSource';
import { capitalize } from '../paxos/protocolLabels';
import { BREAKPOINTS } from '../ui/breakpoints';
import type { SharedRows } from '../ui/diagrams/rowScale';
import { Timeline } from '../ui/diagrams/timeline/Timeline';
import { useMediaQuery } from '../ui/useMediaQuery';
import { buildSlideTimeline, findFocusStep } from './slideTimeline';
import { findPage } from './timelinePages';
import { type ShownTimeline, useSlideColumnClicks } from './useSlideColumnClicks';
import type { SlideDisplay } from './useSlideDisplay';
import { useSlidePlan } from './useSlidePlan';

export function useSlideTimeline({ options, spotlight }: SlideDisplay): ShownTimeline {
  const source = useTimelineSource();
  const { record } = useDiagramSession();
  const focusStep = useSession((state) => findFocusStep(state, record.getSlideEventIndex));
  const leftAtEvent = useSession(({ lesson }) => lesson.leftAtEvent);
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  const plan = useSlidePlan(source, options, isPhone);
  const slide = useSession(({ lesson }) => lesson.slide);
  const question = useSession(({ lesson }) => lesson.question);
  const own = useMemo(() => {
    const model = buildSlideTimeline(source, focusStep, options, spotlight, leftAtEvent, isPhone);
    // Columns keep their places without a plan.
    if (model.hasOnlyColumns || plan?.hasOnlyColumns) return model;
    if (plan) return { ...model, plan };
    if (leftAtEvent !== null) return model;
    const frame = { source, focusStep, options, highlight: spotlight };
    return { ...model, fitToPage: findPage({ slide, question }, frame, isPhone) };
  }, [source, focusStep, options, spotlight, leftAtEvent, isPhone, plan, slide, question]);
  return useSlideColumnClicks(source, own, options);
}

interface PresentationTimelineProps extends ShownTimeline {
  readonly rows?: SharedRows | undefined;
}

/** The slide's sequence diagram. */
export function PresentationTimeline(props: PresentationTimelineProps): ReactElement {
  const { model, rows, getColumnAction, wayBack } = props;
  const clicks = useTimelineClicks();
  const snapshot = useSession((state) => state.snapshot);
  const motion = useTimelineMotion();
  return (
    <section className="slide-timeline" aria-label="Timeline" data-region="Timeline">
      <Timeline
        model={model}
        rows={rows}
        density="presentation"
        name={`Space-time diagram of ${snapshot.world.nodes.length} servers`}
        motion={motion}
        {...clicks}
        getAction={(target) => getColumnAction(target) ?? clicks.getAction?.(target) ?? null}
      />
      {wayBack && (
        <button type="button" className="button slide-timeline-back" onClick={wayBack.perform}>
          {capitalize(wayBack.label)}
        </button>
      )}
    </section>
  );
}
