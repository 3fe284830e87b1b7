import type { Branch } from '#engine/history/branch';
import { getSlides, type Slide } from '#engine/history/slides';
import {
  resolveSlideHighlight,
  type SlideHighlight,
} from '#engine/narration/facts/focus/slideHighlight';
import type { Scenario } from '#engine/scenario/format/index';
import type { Snapshot } from '#engine/scenario/run';
import { getScriptedRun } from '#engine/session/lesson/scriptedRun';
import { resolveSlideOptions, type SlideOptions } from '#engine/session/lesson/slideOptions';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { getPhaseSpans, getTitleSpans } from '../../diagrams/timeline/layout/bands/roundSpans.ts';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel.ts';
import { buildSlideTimeline } from './slideTimeline.ts';

/**
 * Returns the index of the last slide that adds to the same timeline as `slide`. The timeline grows
 * from slide to slide, and starts afresh at a slide that hides earlier events.
 */
export function findLastSlideOfPlan(scenario: Scenario, slide: number): number {
  const slides = getSlides(scenario);
  const next = slides.findIndex((one, i) => i > slide && hidesPast(one));
  return (next < 0 ? slides.length : next) - 1;
}

const hidesPast = ({ hide }: Slide): boolean => hide?.includes('past') ?? false;

function findPlanStart({ slides, slideEventIndexes }: Branch, lastSlide: number): number {
  const firstSlide = slides.findLastIndex((one, i) => i <= lastSlide && hidesPast(one));
  return (slideEventIndexes[firstSlide - 1] ?? -1) + 1;
}

/**
 * Builds the final state of a timeline that grows from slide to slide. Earlier slides are laid out
 * from it, so that their arrows do not move. It is the last slide's timeline, with space for the
 * other slides' labels and headings. Returns null if the script does not reach that slide.
 */
export function buildSlidePlan(
  scenario: Scenario,
  lastSlide: number,
  vocabulary: VocabularyName,
  isPhone: boolean,
): TimelineModel | null {
  const branch = getScriptedRun(scenario);
  if (!branch) return null;
  const { trace, slides, slideEventIndexes } = branch;
  const endsRun = lastSlide === slides.length - 1;
  const eventIndex = endsRun ? branch.eventIndex : (slideEventIndexes[lastSlide] ?? 0);
  const snapshot = branch.snapshotAt(eventIndex) as Snapshot;
  const firstStep = findPlanStart(branch, lastSlide);
  const options = {
    ...resolveSlideOptions(scenario, { slide: lastSlide }),
    showsPhases: slides.some(({ draw }) => draw?.includes('phases')),
  };
  const plan = buildSlideTimeline(
    { scenario, trace, records: branch, eventIndex, snapshot, vocabulary },
    firstStep,
    // A phone has no space to reserve for notes.
    isPhone ? { ...options, showsNotes: false } : options,
    mergeHighlights(branch),
    null,
    isPhone,
    firstStep,
  );
  if (plan.view === 'columns') return plan;
  const minSpans = plan.rounds ? [...getTitleSpans(plan), ...getPhaseSpans(plan)] : [];
  // If the plan's beginning were cut off, the first slides would have no place in it.
  return { ...plan, keptStep: plan.firstStep, minSpans };
}

/**
 * Builds the final state of a growing timeline after the user has changed the run. Their events
 * differ from the script's, so the layout is based on where their own run ends.
 * @param atRest the run as it will end if the user does nothing more
 */
export function buildWhatIfPlan(
  atRest: TimelineSource,
  options: SlideOptions,
  lastSlide: number,
  leftAtEvent: number,
  isPhone: boolean,
): TimelineModel {
  // The messages from before the user's change keep the space that they had on the slides.
  const script = getScriptedRun(atRest.scenario);
  const highlight = script && mergeHighlights(script);
  // Events that an earlier slide has hidden stay hidden.
  const start = script ? findPlanStart(script, lastSlide) : 0;
  const firstStep = start > 0 ? Math.min(start, leftAtEvent) : undefined;
  return buildSlideTimeline(
    atRest,
    leftAtEvent,
    options,
    highlight,
    leftAtEvent,
    isPhone,
    firstStep,
  );
}

/**
 * Returns the last slide's highlight, extended with the messages that any slide of the scenario
 * highlights.
 */
function mergeHighlights({
  slides,
  slideEventIndexes,
  snapshotAt,
  trace,
}: Branch): SlideHighlight | null {
  const highlights = slides.flatMap(({ point = null }, slide) => {
    const snapshot = snapshotAt(slideEventIndexes[slide] as number) as Snapshot;
    return resolveSlideHighlight(snapshot, point, trace.messages) ?? [];
  });
  const last = highlights.at(-1);
  const messages = new Set(highlights.flatMap((one) => [...one.messages]));
  return last ? { ...last, messages } : null;
}
