import { getSlides } from '../../history/slides.ts';
import type { NumberedLesson } from '../../scenario/course/course.ts';
import type { FigureName } from '../../scenario/course/types.ts';
import type { Scenario } from '../../scenario/format/index.ts';

/** A slide of a scenario that has been loaded. */
export interface RunSlide {
  readonly scenario: Scenario;
  /**
   * The id of the bundled scenario, or null if the scenario is not bundled or has been modified.
   */
  readonly id: string | null;
  /** The slide's index in its scenario, counting from 0. */
  readonly index: number;
  /** Speaker notes that replace the scenario's own. */
  readonly notes?: string;
}

/** A slide that shows text or a fixed figure instead of a simulation. */
export interface TextSlide {
  readonly kind: 'title' | 'text';
  readonly heading: string;
  /** The slide's body in Markdown, with paragraphs and lists. */
  readonly text: string;
  /** The id of the course lesson whose title or recap this is. */
  readonly lesson?: string;
  /** A figure that fills the slide. If it is set, `text` becomes the figure's caption. */
  readonly figure?: FigureName;
  /**
   * The values in the figure, such as "a=x", that are coloured where the caption mentions them.
   * Their order determines their colours.
   */
  readonly values?: readonly string[];
  /**
   * How many presses of *Next* advance the figure before *Next* moves on to the following slide.
   */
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
 * Returns the simulation slide whose run is open while the playlist is at index `at`. The sandbox
 * and links use that run. If the slide at `at` shows no simulation, a title slide uses the next
 * simulation slide, and a text slide the previous one. Returns undefined if the playlist has none.
 */
export function getRunSlideAt(slides: readonly LoadedSlide[], at: number): RunSlide | undefined {
  const slide = slides[at];
  if (isRunSlide(slide)) return slide;
  const previous = slides.slice(0, at).findLast(isRunSlide);
  const next = slides.slice(at).find(isRunSlide);
  return slide?.kind === 'title' ? (next ?? previous) : (previous ?? next);
}

/**
 * Whether the slide at index `at` shows a different scenario than the previous slide that showed a
 * simulation.
 */
export function startsNewRun(slides: readonly LoadedSlide[], at: number): boolean {
  const slide = slides[at];
  const previous = slides.slice(0, at).findLast(isRunSlide);
  return isRunSlide(slide) && previous !== undefined && previous.scenario !== slide.scenario;
}
