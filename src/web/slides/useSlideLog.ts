import { useMemo } from 'react';
import type { Snapshot } from '#engine/scenario/run';
import { BREAKPOINTS } from '../design-system/breakpoints.ts';
import { useMediaQuery } from '../design-system/useMediaQuery.ts';
import { buildLessonLog, type LessonLog } from '../diagrams/log/model/buildLessonLog.ts';
import { withSlideFocus } from '../diagrams/log/model/slideFocus.ts';
import type { LogGridModel } from '../diagrams/log/types.ts';
import { useSession, useSessionPart } from '../hooks/useSession.ts';
import { useTransitionFrame } from '../hooks/useTransition.ts';
import { useProtocolTerms } from '../hooks/useVocabulary.ts';
import { withAnsweredCells } from './timeline/answerWords.ts';
import type { SlideDisplay } from './useSlideDisplay.ts';

export interface SlideLog extends LessonLog {
  /**
   * The log just before the latest change, during a slide transition. Whatever differs from it is
   * highlighted.
   */
  readonly earlier: LogGridModel | null;
}

/**
 * Returns the log to draw at the current moment of a slide transition. It already has the layout of
 * the slide that the transition leads to.
 */
export function useSlideLog({ options, spotlight, seq }: SlideDisplay): SlideLog {
  const destination = useSession((state) => state.snapshot);
  const { snapshot, before } = useTransitionFrame();
  const scenario = useSession((state) => state.scenario);
  const isAsking = useSession(({ lesson }) => Boolean(lesson.question));
  const labels = useProtocolTerms();
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  const record = useSessionPart('record');
  // Once the user has left the script, there is no previous slide to compare with.
  const previousSlideAt = useSession(({ lesson }) =>
    lesson.leftAtEvent === null ? (record.getSlideEventIndex(lesson.slide - 1) ?? 0) : null,
  );
  return useMemo(() => {
    const targets = spotlight?.targets ?? [];
    const slide = { scenario, labels, options, slot: seq, targets };
    const build = (at: Snapshot, shape?: LogGridModel): LessonLog => {
      const log = buildLessonLog({ ...slide, isAsking, isPhone, snapshot: at, destination: shape });
      return options.hasAnswers ? { ...log, model: withAnsweredCells(log.model) } : log;
    };
    const final = build(destination);
    const end = final.model;
    const model = snapshot === destination ? end : build(snapshot, end).model;
    const origin = previousSlideAt === null ? undefined : record.snapshotAt(previousSlideAt);
    const start = origin && build(origin, end).model;
    return {
      ...final,
      model: start ? withSlideFocus(model, { targets, start, end }) : model,
      earlier: before && build(before).model,
    };
  }, [
    destination,
    snapshot,
    before,
    scenario,
    labels,
    options,
    seq,
    spotlight,
    isAsking,
    isPhone,
    record,
    previousSlideAt,
  ]);
}
