import { useContext, useMemo } from 'react';
import { useStore } from 'zustand';
import { usePageSession, useSession } from '../page/hooks/useSession';
import { useTimelineSource } from '../panels/timeline/useTimelineSource';
import { isClerk } from '../protocol-api/clerkCalls';
import type { SlideHighlight } from '../session/queries/slideHighlight';
import { getArrivals } from '../session/slideTransition';
import { Timeline } from '../ui/diagrams/timeline/Timeline';
import { ServerClickAction } from './ClickActionButton';
import { ClickActionsContext } from './clickActionsContext';
import { revealsAnswer } from './revealsAnswer';
import { createSlideSeries, findSlideRange } from './slideSeries';
import { buildSlideTimeline } from './slideTimeline';

/** The slide's sequence diagram. A click on an arrow drops that message, even a past one. */
export function PresentationTimeline({ spotlight }: { readonly spotlight: SlideHighlight | null }) {
  const session = usePageSession();
  const { atMessage, atPastMessage } = useContext(ClickActionsContext);
  const source = useTimelineSource();
  const lesson = useSession((state) => state.lesson);
  const phases = useStore(session.lessonPlayer.transition, (transition) => transition?.phases);
  const { isAtSlideStart, leftAtEvent, slide } = lesson;
  const previousSlide = isAtSlideStart || leftAtEvent !== null ? slide - 1 : slide;
  // A what-if may have rewound to before the previous slide.
  const previousSlideEvent =
    session.record.getSlideEventIndex(previousSlide) ??
    (previousSlide < 0 ? -1 : (leftAtEvent ?? 0) - 1);
  const { scenario, vocabulary } = source;
  const [first, last] = useMemo(() => findSlideRange(scenario, slide), [scenario, slide]);
  const series = useMemo(
    () => createSlideSeries(scenario, [first, last], vocabulary) ?? undefined,
    [scenario, first, last, vocabulary],
  );
  const isBesideLog = lesson.show?.some((name) => name === 'log' || name === 'key/value') ?? false;
  const isWhatIf = leftAtEvent !== null;
  const highlighted = spotlight?.messages ?? null;
  const model = useMemo(
    () =>
      buildSlideTimeline(source, previousSlideEvent, lesson.text ?? '', spotlight, {
        isBesideLog,
        isWhatIf,
      }),
    [source, previousSlideEvent, lesson.text, spotlight, isBesideLog, isWhatIf],
  );
  return (
    <section aria-label="Timeline" data-region="Timeline">
      <Timeline
        model={model}
        series={series}
        indexInSeries={isAtSlideStart && leftAtEvent === null ? slide - first : undefined}
        mayEnlarge={first === last}
        density="presentation"
        name={`Space-time diagram of ${source.snapshot.world.nodes.length} servers`}
        {...(highlighted && { emphasized: highlighted })}
        revealAfter={phases?.[0]?.from}
        revealStops={phases && getArrivals(phases)}
        isLabelHidden={([first, value]) =>
          first?.text === '★' && revealsAnswer(lesson.question, value?.text ?? '')
        }
        renderLaneControls={(lane) =>
          !isClerk(lane) && <ServerClickAction server={lane} place="timeline" />
        }
        isArrowClickable={({ status }) =>
          status === 'pending' || (status === 'delivered' && atPastMessage !== undefined)
        }
        onArrowClick={(id) =>
          (atMessage(source.snapshot, id) ?? atPastMessage?.(id))?.perform(session)
        }
      />
    </section>
  );
}
