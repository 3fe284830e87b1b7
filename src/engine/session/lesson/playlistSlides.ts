import { getSlides } from '../../history/slides.ts';
import type { NumberedLesson } from '../../scenario/course/course.ts';
import type { FigureName } from '../../scenario/course/types.ts';
import type { Scenario } from '../../scenario/format/index.ts';

/** A slide of a scenario that has been loaded. */
export interface RunSlide {
  readonly scenario: Scenario;
  /** Null unless the scenario is bundled and unmodified. */
  readonly id: string | null;
  /** 0-based. */
  readonly index: number;
  /** Speaker notes that replace the scenario's own. */
  readonly notes?: string;
}

/** A slide without a run. */
export interface TextSlide {
  readonly kind: 'title' | 'text';
  readonly heading: string;
  /** Paragraphs and lists. */
  readonly text: string;
  /** The id of the course lesson whose title or recap this is. */
  readonly lesson?: string;
  /** Fills the slide. `text` is then its caption. */
  readonly figure?: FigureName;
  /** The figure's values that the caption marks, in the order of their colours. */
  readonly values?: readonly string[];
  /** How often Next changes the figure before it leaves the slide. */
  readonly steps?: number;
  readonly notes?: string;
}

export type LoadedSlide = RunSlide | TextSlide;

export const isRunSlide = (slide: LoadedSlide | undefined): slide is RunSlide =>
  slide !== undefined && 'scenario' in slide;

export const countFigureSteps = (slide: LoadedSlide | undefined): number =>
  isRunSlide(slide) ? 0 : (slide?.steps ?? 0);

export const getScenarioSlides = (scenario: Scenario, id: string | null): RunSlide[] =>
  getSlides(scenario).map((_, index) => ({ scenario, id, index }));

export const getLessonTitleSlide = ({ id, title, summary }: NumberedLesson): TextSlide => ({
  kind: 'title',
  heading: title,
  text: summary,
  lesson: id,
});

export const getLessonRecapSlide = ({ id, recap }: NumberedLesson): TextSlide => ({
  kind: 'text',
  heading: 'Recap',
  text: recap.map((sentence) => `- ${sentence}`).join('\n'),
  lesson: id,
});

/**
 * The point of a run that is open at this index, for the sandbox and for links. Behind a title it
 * is the next one, and behind a text the previous one. Undefined if no slide has a run.
 */
export function getRunSlideAt(slides: readonly LoadedSlide[], at: number): RunSlide | undefined {
  const slide = slides[at];
  if (isRunSlide(slide)) return slide;
  const previous = slides.slice(0, at).findLast(isRunSlide);
  const next = slides.slice(at).find(isRunSlide);
  return slide?.kind === 'title' ? (next ?? previous) : (previous ?? next);
}

/** Whether the slide shows another run than the last slide with diagrams did. */
export function startsNewRun(slides: readonly LoadedSlide[], at: number): boolean {
  const slide = slides[at];
  const previous = slides.slice(0, at).findLast(isRunSlide);
  return isRunSlide(slide) && previous !== undefined && previous.scenario !== slide.scenario;
}
