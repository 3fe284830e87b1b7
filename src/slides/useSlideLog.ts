import { useMemo } from 'react';
import { buildLessonLog, type LessonLog } from '../diagrams/log/model/buildLessonLog';
import type { LogGridModel } from '../diagrams/log/types';
import { useSession } from '../page/hooks/useSession';
import { useTransitionFrame } from '../page/hooks/useTransition';
import { useProtocolTerms } from '../page/hooks/useVocabulary';
import type { Snapshot } from '../scenario/run';
import { BREAKPOINTS } from '../ui/breakpoints';
import { useMediaQuery } from '../ui/useMediaQuery';
import { withAnsweredCells } from './answerWords';
import type { SlideDisplay } from './useSlideDisplay';

export interface SlideLog extends LessonLog {
  /** During a transition, what differs from this model has just changed. */
  readonly earlier: LogGridModel | null;
}

/** The log at this point of a transition. It already has the shape of the slide that it leads to. */
export function useSlideLog({ options, spotlight, seq }: SlideDisplay): SlideLog {
  const destination = useSession((state) => state.snapshot);
  const { snapshot, before } = useTransitionFrame();
  const scenario = useSession((state) => state.scenario);
  const isAsking = useSession(({ lesson }) => Boolean(lesson.question));
  const labels = useProtocolTerms();
  const isPhone = useMediaQuery(BREAKPOINTS.phone);
  return useMemo(() => {
    const targets = spotlight?.targets ?? [];
    const slide = { scenario, labels, options, slot: seq, targets };
    const build = (at: Snapshot, shape?: LogGridModel): LessonLog => {
      const log = buildLessonLog({ ...slide, isAsking, isPhone, snapshot: at, destination: shape });
      return options.hasAnswers ? { ...log, model: withAnsweredCells(log.model) } : log;
    };
    const final = build(destination);
    return {
      ...final,
      model: snapshot === destination ? final.model : build(snapshot, final.model).model,
      earlier: before && build(before).model,
    };
  }, [destination, snapshot, before, scenario, labels, options, seq, spotlight, isAsking, isPhone]);
}
