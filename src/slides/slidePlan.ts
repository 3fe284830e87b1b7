import type { TimelineSource } from '../diagram-models/timeline/buildTimelineModel';
import type { VocabularyName } from '../paxos/vocabulary';
import type { Scenario } from '../scenario/format';
import type { Snapshot } from '../scenario/run';
import { getScriptedRun } from '../session/lesson/scriptedRun';
import { resolveSlideOptions, type SlideOptions } from '../session/lesson/slideOptions';
import { resolveSlideHighlight } from '../session/queries/slideHighlight';
import type { TimelineModel } from '../ui/diagrams/timeline/model';
import { buildSlideTimeline } from './slideTimeline';

/**
 * What a growing timeline is laid out from: that of the run's last slide, with room for the label of
 * every message that any slide points at. Null if the script does not reach that slide.
 */
export function buildSlidePlan(
  scenario: Scenario,
  vocabulary: VocabularyName,
  isPhone: boolean,
): TimelineModel | null {
  const branch = getScriptedRun(scenario);
  if (!branch) return null;
  const { trace, eventIndex, snapshot, slides, slideEventIndexes } = branch;
  const highlights = slides.flatMap(({ point = null }, slide) => {
    const atSlide = branch.snapshotAt(slideEventIndexes[slide] as number) as Snapshot;
    return resolveSlideHighlight(atSlide, point, trace.messages) ?? [];
  });
  const last = highlights.at(-1);
  const pointed = new Set(highlights.flatMap(({ messages }) => [...messages]));
  const options = resolveSlideOptions(scenario, { slide: slides.length - 1 });
  const plan = buildSlideTimeline(
    { scenario, trace, records: branch, eventIndex, snapshot, vocabulary },
    0,
    // A phone has no room to set aside for notes.
    isPhone ? { ...options, showsNotes: false } : options,
    last ? { ...last, messages: pointed } : null,
    null,
    isPhone,
  );
  // If the plan's beginning were cut off, the first slides would have no place in it.
  return { ...plan, keptStep: plan.firstStep };
}

/**
 * A what-if has other events than the script, so it is laid out from its own end.
 * @param atRest the run as it will be if the user does nothing more
 */
export function buildWhatIfPlan(
  atRest: TimelineSource,
  options: SlideOptions,
  leftAtEvent: number,
  isPhone: boolean,
): TimelineModel {
  const highlight = resolveSlideHighlight(atRest.snapshot, options.point, atRest.trace.messages);
  return buildSlideTimeline(atRest, leftAtEvent, options, highlight, leftAtEvent, isPhone);
}
