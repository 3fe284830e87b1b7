import type {
  DrawingKeys,
  PeerName,
  Scenario,
  ScriptHighlightTarget,
  ScriptPanelName,
} from '../scenario/format/index.ts';
import { isExperiment, type SteppingMode, stopsOnlyAtCaptions } from '../scenario/runKinds.ts';
import type { QuizQuestion } from './questions.ts';

/** One `say` step of the expanded script. */
export interface Slide extends DrawingKeys {
  /** Its index in the script. */
  readonly step: number;
  readonly text: string;
  /** The diagrams of the slide, or the panels of the sandbox. */
  readonly show?: readonly ScriptPanelName[];
  readonly machines?: PeerName;
}

/** A lesson stops at each slide, and at any question that follows it. */
export interface LessonStop {
  readonly slide: number;
  readonly question: QuizQuestion | null;
}

export interface RequestedStop extends Partial<LessonStop> {
  /** A what-if stays on the slide that it began on, wherever its cursor is. */
  readonly isWhatIf?: boolean;
}

export interface LessonPosition {
  readonly stepping: SteppingMode;
  /** The number of slides, the index of the current one (-1 before the first) and the caption to show. */
  readonly slides: number;
  readonly slide: number;
  readonly text: string | null;
  /** The panels to show; null for all. */
  readonly show: readonly ScriptPanelName[] | null;
  /** The items to highlight; null for none. */
  readonly point: readonly ScriptHighlightTarget[] | null;
  readonly isAtSlideStart: boolean;
  /** The question to answer before the lesson continues. */
  readonly question: QuizQuestion | null;
  /** The slide at which a user action diverted the run; null while it follows its script. */
  readonly leftAtSlide: number | null;
  /** The index of that action. */
  readonly leftAtEvent: number | null;
}

export function getSlides({ script }: Scenario): readonly Slide[] {
  return script.flatMap((step, index) =>
    step.verb === 'say' ? [{ step: index, ...step.arg }] : [],
  );
}

/** What an experiment is about. Its rounds in other slots are routine. */
export interface ExperimentTopic {
  /** The slot whose chosen value the last caption points at, if it does. */
  readonly slot: number | undefined;
  /** The steps from which the script gets to its next caption without delivering or awaiting anything. */
  readonly stepsBeforeCaption: ReadonlySet<number>;
  /** The step of the last caption. Undefined in a script without captions. */
  readonly conclusion: number | undefined;
  readonly stopsOnlyAtCaptions: boolean;
}

const PASSING_VERBS: readonly string[] = ['run', 'drop', 'expect', 'propose', 'start'];

function findStepsBeforeCaption({ script }: Scenario): ReadonlySet<number> {
  const steps = new Set<number>();
  for (const [step, { verb }] of [...script.entries()].reverse()) {
    const leadsToCaption = PASSING_VERBS.includes(verb) && steps.has(step + 1);
    if (verb === 'say' || leadsToCaption) steps.add(step);
  }
  return steps;
}

/** Null if the scenario is no experiment. */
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
 * Records the event index at which a branch reaches each slide or question. Even a lenient script
 * never skips them, so those reached are always a prefix. One event can reach several.
 */
export function createSlideTracker(slides: readonly Pick<Slide, 'step'>[]) {
  const eventIndexes: number[] = [];
  return {
    /** The starting event index of each slide reached. */
    eventIndexes: eventIndexes as readonly number[],
    /** Records that the script has passed step `passed` at this event. */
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

/** The last slide that has begun; -1 before the first. */
export function findSlideAtEvent(eventIndexes: readonly number[], eventIndex: number): number {
  return eventIndexes.findLastIndex((begin) => begin <= eventIndex);
}

/**
 * Several slides can begin at the same event. A lesson starts with the first, so that none is
 * skipped.
 */
export function findFirstSlideAtSameEvent(eventIndexes: readonly number[], slide: number): number {
  let first = slide;
  while (first > 0 && eventIndexes[first - 1] === eventIndexes[slide]) first--;
  return first;
}

/**
 * The target of "back": the start of the current slide or, from there, the previous slide. -1 is
 * the start of the run.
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

/** The index of the first user action up to the cursor, or null. */
export function findFirstUserAction({
  eventIndex,
  departures,
}: Pick<BranchSlides, 'eventIndex' | 'departures'>) {
  const [first] = departures;
  return first !== undefined && first <= eventIndex ? first : null;
}

/**
 * The caption of the stop that the run is heading for. Most of its messages have yet to be sent, so
 * it points only at those that the last caption has pointed at too, which keeps their labels in place.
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

/** If several slides begin at the cursor, uses the requested one. */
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
