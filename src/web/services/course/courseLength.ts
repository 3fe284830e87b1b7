import { sum } from 'd3-array';
import { getQuestionsBetween, getQuestionsToAsk } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import { listTexts, type NumberedLesson } from '#engine/scenario/course/course';
import {
  countFigureSteps,
  isRunSlide,
  type LoadedSlide,
} from '#engine/session/lesson/playlistSlides';
import type { CatalogueEntry } from '../scenarios/loadScenario.ts';

/**
 * The numbers of the lessons that make up the short version of the course, for readers who are not
 * doing a lab.
 */
export const SHORT_PATH: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 9, 10, 14];

const SECONDS_PER_SLIDE = 25;
const QUESTION_MINUTES = 1;
const EXERCISE_MINUTES = 3;

export const LENGTH_METHOD = `Estimated at ${SECONDS_PER_SLIDE} seconds for each slide or step of a figure, ${QUESTION_MINUTES} minute for each question and ${EXERCISE_MINUTES} minutes for each exercise.`;

const estimateMinutes = (steps: number, questions: number, exercises: number): number =>
  Math.max(1, Math.round((steps * SECONDS_PER_SLIDE) / 60)) +
  questions * QUESTION_MINUTES +
  exercises * EXERCISE_MINUTES;

export function estimateLessonMinutes(
  lesson: NumberedLesson,
  catalogue: readonly CatalogueEntry[],
): number {
  const entries = catalogue.filter(({ id }) => lesson.scenarios.includes(id));
  // The 2 counts the title slide and the recap slide.
  const texts = 2 + sum(listTexts(lesson), ({ steps = 0 }) => 1 + steps);
  return estimateMinutes(
    texts + sum(entries, ({ beats }) => beats),
    sum(entries, ({ questions }) => questions),
    entries.filter(({ isExercise }) => isExercise).length,
  );
}

export function estimatePlaylistMinutes(slides: readonly LoadedSlide[]): number {
  const exercises = slides
    .filter(isRunSlide)
    .filter(
      ({ scenario, index }) => scenario.challenge && index === getSlides(scenario).length - 1,
    );
  return estimateMinutes(
    slides.length + sum(slides, countFigureSteps),
    sum(slides, (slide, i) => countQuestionsAfter(slide, slides[i + 1])),
    exercises.length,
  );
}

/**
 * Returns how many questions a playlist asks after a slide. A question between two slides of a
 * scenario is asked only if the playlist shows the second slide directly after the first.
 */
function countQuestionsAfter(slide: LoadedSlide, next: LoadedSlide | undefined): number {
  if (!isRunSlide(slide)) return 0;
  const { scenario, index } = slide;
  const [here, following] = getSlides(scenario).slice(index);
  const continues = isRunSlide(next) && next.scenario === scenario && next.index === index + 1;
  if (!here || (following && !continues)) return 0;
  const questions = getQuestionsToAsk(scenario, false);
  return getQuestionsBetween(questions, here.step, following?.step ?? Number.POSITIVE_INFINITY)
    .length;
}

/**
 * Formats a duration of an hour or more to the nearest half hour, such as "2 hours" or "2½ hours".
 */
export function formatHours(minutes: number): string {
  const halves = Math.round(minutes / 30);
  return `${Math.floor(halves / 2)}${halves % 2 ? '½' : ''} ${halves === 2 ? 'hour' : 'hours'}`;
}
