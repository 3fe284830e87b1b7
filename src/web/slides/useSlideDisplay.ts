import { useMemo } from 'react';
import {
  resolveSlideHighlight,
  type SlideHighlight,
} from '#engine/narration/facts/focus/slideHighlight';
import { resolveSlideOptions, type SlideOptions } from '#engine/session/lesson/slideOptions';
import { useSession, useSessionPart } from '../hooks/useSession.ts';
import { getWhatIfHighlight } from './timeline/whatIfMessages.ts';

/** The settings for drawing the current slide's diagrams. */
export interface SlideDisplay {
  readonly options: SlideOptions;
  readonly spotlight: SlideHighlight | null;
  /** The slot that the slide is about. */
  readonly seq: number;
}

/**
 * Returns the drawing options of the current slide. If the user has changed the run, these are the
 * options of the slide on which they did so.
 */
export function useSlideOptions(): SlideOptions {
  const scenario = useSession((state) => state.scenario);
  const slide = useSession(({ lesson }) => lesson.leftAtSlide ?? lesson.slide);
  const question = useSession(({ lesson }) => lesson.question);
  const hasWhatIfViolation = useSession(
    ({ lesson, snapshot }) => lesson.leftAtEvent !== null && snapshot.violations.length > 0,
  );
  return useMemo(
    () => resolveSlideOptions(scenario, { slide, question, hasWhatIfViolation }),
    [scenario, slide, question, hasWhatIfViolation],
  );
}

export function useSlideDisplay(): SlideDisplay {
  const options = useSlideOptions();
  const snapshot = useSession((state) => state.snapshot);
  const currentSlot = useSession((state) => state.getCurrentSlot());
  // After the slide's own event, its highlights may no longer apply.
  const point = useSession(({ lesson }) =>
    lesson.isAtSlideStart || lesson.question?.point || lesson.leftAtEvent !== null
      ? options.point
      : null,
  );
  const leftAtEvent = useSession(({ lesson }) => lesson.leftAtEvent);
  const trace = useSession((state) => state.trace);
  const scenario = useSession((state) => state.scenario);
  const eventIndex = useSession((state) => state.eventIndex);
  const records = useSessionPart('record');
  const spotlight = useMemo(() => {
    const highlight = resolveSlideHighlight(snapshot, point, trace.messages);
    return highlight && leftAtEvent !== null
      ? getWhatIfHighlight(
          highlight,
          { scenario, trace, records, eventIndex, snapshot },
          leftAtEvent,
        )
      : highlight;
  }, [snapshot, point, scenario, trace, records, eventIndex, leftAtEvent]);
  return { options, spotlight, seq: spotlight?.seq ?? currentSlot };
}
