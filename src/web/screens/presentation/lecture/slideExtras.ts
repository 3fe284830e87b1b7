import { getQuestions, getQuestionsBetween, type QuizQuestion } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import type { Challenge } from '#engine/scenario/format/types';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';

/**
 * Returns the quiz questions that follow a slide. There are none if the playlist skips the lesson's
 * next slide, which would give the answers.
 */
export function getQuestionsAfterSlide(
  { slides }: LoadedPlaylist,
  at: number,
): readonly QuizQuestion[] {
  const here = slides[at];
  if (!isRunSlide(here)) return [];
  const { scenario, index: slide } = here;
  const [present, following] = getSlides(scenario).slice(slide);
  const next = slides[at + 1];
  const continues =
    !following || (isRunSlide(next) && next.scenario === scenario && next.index === slide + 1);
  if (!present || !continues) return [];
  return getQuestionsBetween(
    getQuestions(scenario),
    present.step,
    following?.step ?? Number.POSITIVE_INFINITY,
  );
}

export const isLastOfRun = (slide: LoadedSlide | undefined): boolean =>
  isRunSlide(slide) && slide.index === getSlides(slide.scenario).length - 1;

/**
 * Returns the exercise that starts on a slide, as a list of zero or one. A scenario's exercise
 * starts on its last slide, which states the task.
 */
export function getExercisesAtSlide(slide: LoadedSlide): readonly Challenge[] {
  const challenge = isRunSlide(slide) && slide.scenario.challenge;
  return challenge && isLastOfRun(slide) ? [challenge] : [];
}

/**
 * Returns the speaker notes of the slide at index `at`. Notes written in the playlist override
 * those in the lesson.
 */
export function getSpeakerNotes({ slides }: LoadedPlaylist, at: number): string {
  const here = slides[at];
  if (!isRunSlide(here)) return here?.notes ?? '';
  const step = getSlides(here.scenario)[here.index]?.step;
  const sayStep = step === undefined ? undefined : here.scenario.script[step];
  return here.notes ?? (sayStep?.verb === 'say' ? (sayStep.arg.notes ?? '') : '');
}
