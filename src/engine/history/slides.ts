import type {
  DrawingKeys,
  PeerName,
  Scenario,
  ScriptHighlightTarget,
  ScriptPanelName,
  ScriptVerb,
} from '../scenario/format/index.ts';
import { isExperiment, type SteppingMode, stopsOnlyAtCaptions } from '../scenario/runKinds.ts';
import type { QuizQuestion } from './questions.ts';

/**
 * One slide of a lesson: a caption and its drawing options. It comes from a `say` step of the
 * script.
 */
export interface Slide extends DrawingKeys {
  /** The index of the slide's `say` step in the script. */
  readonly step: number;
  readonly text: string;
  /** Which diagrams the slide shows or, in the sandbox, which panels. */
  readonly show?: readonly ScriptPanelName[];
  readonly machines?: PeerName;
}

/** A point at which a lesson pauses: a slide, or a question that follows that slide. */
export interface LessonStop {
  readonly slide: number;
  readonly question: QuizQuestion | null;
}

export interface RequestedStop extends Partial<LessonStop> {
  /** Set during a what-if. The lesson then stays on this slide, wherever the cursor is. */
  readonly isWhatIf?: boolean;
}

export interface LessonPosition {
  readonly stepping: SteppingMode;
  /**
   * The number of slides in the lesson. `slide` is the index of the current one (-1 before the
   * first), and `text` is the caption to show.
   */
  readonly slides: number;
  readonly slide: number;
  readonly text: string | null;
  /** The panels that the current slide shows, or null to show all of them. */
  readonly show: readonly ScriptPanelName[] | null;
  /**
   * The items that the current caption highlights, such as servers and messages, or null for none.
   */
  readonly point: readonly ScriptHighlightTarget[] | null;
  readonly isAtSlideStart: boolean;
  /** The question to answer before the lesson continues. */
  readonly question: QuizQuestion | null;
  /**
   * The index of the slide at which the user first acted and left the script, or null while the run
   * follows its script.
   */
  readonly leftAtSlide: number | null;
  /**
   * The index of the event at which the user first acted and left the script, or null while the run
   * follows its script.
   */
  readonly leftAtEvent: number | null;
}

export function getSlides({ script }: Scenario): readonly Slide[] {
  return script.flatMap((step, index) =>
    step.verb === 'say' ? [{ step: index, ...step.arg }] : [],
  );
}

/**
 * What an experiment is about, derived from its script. Rounds in slots other than `slot` are
 * treated as routine.
 */
export interface ExperimentTopic {
  /**
   * The slot whose chosen value the experiment's last caption highlights. It is undefined unless
   * that caption highlights exactly one such slot.
   */
  readonly slot: number | undefined;
  /**
   * The indexes of the script's caption steps, and of the steps that lead straight to a caption
   * with no step in between that delivers or awaits a message.
   */
  readonly stepsBeforeCaption: ReadonlySet<number>;
  /**
   * The script index of the experiment's last caption, or undefined if the script has no captions.
   */
  readonly conclusion: number | undefined;
  readonly stopsOnlyAtCaptions: boolean;
}

const PASSING_VERBS: readonly ScriptVerb[] = ['run', 'drop', 'expect', 'propose', 'start'];

function findStepsBeforeCaption({ script }: Scenario): ReadonlySet<number> {
  const steps = new Set<number>();
  for (const [step, { verb }] of [...script.entries()].reverse()) {
    const leadsToCaption = PASSING_VERBS.includes(verb) && steps.has(step + 1);
    if (verb === 'say' || leadsToCaption) steps.add(step);
  }
  return steps;
}

/** Returns what an experiment is about, or null if the scenario is not an experiment. */
export function findExperimentTopic(scenario: Scenario): ExperimentTopic | null {
  if (!isExperiment(scenario)) return null;
  const conclusion = getSlides(scenario).at(-1);
  const targets = conclusion?.point ?? [];
  const slots = targets.flatMap((target) => ('chosen' in target ? target.chosen : []));
  return {
    slot: slots.length === 1 ? slots[0] : undefined,
    stepsBeforeCaption: findStepsBeforeCaption(scenario),
    conclusion: conclusion?.step,
    stopsOnlyAtCaptions: stopsOnlyAtCaptions(scenario),
  };
}

/**
 * Creates a tracker that records the event index at which a branch reaches each slide or question.
 * They are always reached in list order with no gaps, because a script never skips one, even when
 * it skips impossible steps. Several can be reached at the same event.
 */
export function createSlideTracker(slides: readonly Pick<Slide, 'step'>[]) {
  const eventIndexes: number[] = [];
  return {
    /** The event index at which each slide begins, for the slides that have been reached. */
    eventIndexes: eventIndexes as readonly number[],
    /**
     * Records that the script has passed its step `passed` at this event, so that all slides up to
     * that step have been reached.
     */
    append(eventIndex: number, passed: number | null): void {
      while ((slides[eventIndexes.length]?.step ?? Number.POSITIVE_INFINITY) <= (passed ?? -1))
        eventIndexes.push(eventIndex);
    },
    cutBack(eventIndex: number): void {
      while (
        eventIndexes.length > 0 &&
        (eventIndexes[eventIndexes.length - 1] as number) > eventIndex
      )
        eventIndexes.pop();
    },
  };
}

/**
 * Returns the index of the last slide that has begun at or before this event, or -1 if none has.
 */
export function findSlideAtEvent(eventIndexes: readonly number[], eventIndex: number): number {
  return eventIndexes.findLastIndex((begin) => begin <= eventIndex);
}

/**
 * Returns the first of the slides that begin at the same event as `slide`. A lesson that arrives at
 * that event starts with this slide, so that none is skipped.
 */
export function findFirstSlideAtSameEvent(eventIndexes: readonly number[], slide: number): number {
  let first = slide;
  while (first > 0 && eventIndexes[first - 1] === eventIndexes[slide]) first--;
  return first;
}

/**
 * Returns the slide that *Back* goes to. That is the current slide if the cursor is past its start,
 * and otherwise the previous slide. -1 means the start of the run.
 */
export function findPreviousSlide(
  eventIndexes: readonly number[],
  eventIndex: number,
  slide: number,
): number {
  const first = eventIndexes[0] === 0 ? 0 : -1;
  return eventIndex > (eventIndexes[slide] ?? 0) ? slide : Math.max(first, slide - 1);
}

interface BranchSlides {
  readonly run: { readonly scenario: Scenario };
  readonly slides: readonly Slide[];
  readonly slideEventIndexes: readonly number[];
  readonly eventIndex: number;
  readonly departures: readonly number[];
}

/**
 * Returns the event index of the user's first action, or null if the user has not acted at or
 * before the cursor.
 */
export function findFirstUserAction({
  eventIndex,
  departures,
}: Pick<BranchSlides, 'eventIndex' | 'departures'>) {
  const [first] = departures;
  return first !== undefined && first <= eventIndex ? first : null;
}

/**
 * Returns a slide's caption as it is shown while playback is still advancing to that slide. Most of
 * the slide's messages have not been sent yet, so it highlights only servers and the items that the
 * previous slide also highlighted. The labels of those items therefore stay on screen.
 * @param last the previous slide
 */
function getComingCaption(
  { text, point = [] }: Slide,
  last: Slide | undefined,
): Pick<Slide, 'text' | 'point'> {
  const earlier = new Set(last?.point?.map((target) => JSON.stringify(target)));
  const isKept = (target: ScriptHighlightTarget): boolean =>
    'server' in target || earlier.has(JSON.stringify(target));
  return { text, point: point.filter(isKept) };
}

/**
 * Returns where the cursor is in a lesson: the current slide, with its caption, highlights and
 * question. If several slides begin at the cursor's event, the requested slide is used.
 */
export function getLessonPosition(
  branch: BranchSlides,
  stepping: SteppingMode,
  { slide: requested = -1, question = null, isWhatIf = false }: RequestedStop = {},
): LessonPosition {
  const { slides, slideEventIndexes, eventIndex } = branch;
  const last = findSlideAtEvent(slideEventIndexes, eventIndex);
  const isAtSlideStart = slideEventIndexes[last] === eventIndex && !isWhatIf;
  const arrived =
    stepping === 'beats' && isAtSlideStart
      ? findFirstSlideAtSameEvent(slideEventIndexes, last)
      : last;
  // A question belongs to the preceding slide, even if another begins at the same event.
  const isThere = question !== null || isWhatIf || slideEventIndexes[requested] === eventIndex;
  const slide = isThere ? requested : arrived;
  const hasLeftStop = stepping === 'events' && eventIndex > 0 && !isAtSlideStart;
  const coming = hasLeftStop && stopsOnlyAtCaptions(branch.run.scenario) && slides[slide + 1];
  const { text = null, point = null } = coming
    ? getComingCaption(coming, slides[slide])
    : (slides[slide] ?? {});
  const show = slides[slide]?.show ?? null;
  const firstUserAction = findFirstUserAction(branch);
  const divertedAt = (action: number): number =>
    isWhatIf ? slide : findSlideAtEvent(slideEventIndexes, action - 1);
  return {
    stepping,
    slides: slides.length,
    slide,
    text,
    show,
    point,
    isAtSlideStart,
    question,
    leftAtSlide: firstUserAction === null ? null : divertedAt(firstUserAction),
    leftAtEvent: firstUserAction,
  };
}
