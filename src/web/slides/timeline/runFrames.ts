import {
  resolveSlideHighlight,
  type SlideHighlight,
} from '#engine/narration/facts/focus/slideHighlight';
import type { Scenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import { getScriptedRun } from '#engine/session/lesson/scriptedRun';
import {
  resolveSlideOptions,
  type SlideOptions,
  type SlideStop,
} from '#engine/session/lesson/slideOptions';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import { findStepAfterSlide } from './slideTimeline.ts';

/** The inputs from which the timeline of one slide or question is built. */
export interface Frame {
  readonly source: TimelineSource;
  readonly focusStep: number;
  readonly options: SlideOptions;
  readonly highlight: SlideHighlight | null;
}

type ScriptedStop = Required<Pick<SlideStop, 'slide' | 'question'>>;

export type ScriptedFrame = Frame & ScriptedStop;

/**
 * Returns the timeline inputs for each slide and question of a scenario, in order. The list is
 * empty if the script does not reach them all.
 */
export function getRunFrames(scenario: Scenario, vocabulary: VocabularyName): ScriptedFrame[] {
  const branch = getScriptedRun(scenario);
  if (!branch) return [];
  const { trace, slides, slideEventIndexes, questions, questionEventIndexes } = branch;
  const createFrame = (stop: ScriptedStop, eventIndex: number): ScriptedFrame => {
    const options = resolveSlideOptions(scenario, stop);
    const snapshot = branch.snapshotAt(eventIndex) as Snapshot;
    // After the slide's own event, its highlights may no longer apply.
    const isPointing = stop.question?.point || eventIndex === slideEventIndexes[stop.slide];
    return {
      ...stop,
      source: { scenario, trace, records: branch, eventIndex, snapshot, vocabulary },
      focusStep: findStepAfterSlide(stop.slide, eventIndex, (slide) => slideEventIndexes[slide]),
      options,
      highlight: resolveSlideHighlight(snapshot, isPointing ? options.point : null, trace.messages),
    };
  };
  return slideEventIndexes.flatMap((eventIndex, slide) => [
    createFrame({ slide, question: null }, eventIndex),
    ...questionEventIndexes.flatMap((at, i) => {
      const question = questions[i] ?? null;
      const previous = slides.findLastIndex(({ step }) => step < (question?.step ?? 0));
      return previous === slide ? createFrame({ slide, question }, at) : [];
    }),
  ]);
}
