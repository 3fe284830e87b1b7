import { findLesson } from '../../scenario/course/course';
import { isRunSlide, type LoadedSlide } from '../../session/playlist/playlistSlides';

/** The lessons for a reader who has no lab to do, by number. */
export const SHORT_PATH: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 9, 10, 14];

const SECONDS_PER_SLIDE = 25;
const EXERCISE_MINUTES = 3;

export const LENGTH_METHOD = `Estimated at ${SECONDS_PER_SLIDE} seconds a slide, and ${EXERCISE_MINUTES} minutes a lesson for exercises.`;

export const estimateLessonMinutes = (slides: number): number =>
  Math.round((slides * SECONDS_PER_SLIDE) / 60) + EXERCISE_MINUTES;

/** The time for exercises counts once for each lesson that contributes one. */
export function estimatePlaylistMinutes(slides: readonly LoadedSlide[]): number {
  const exercises = slides.filter(isRunSlide).filter(({ scenario }) => scenario.challenge);
  const lessons = new Set(exercises.map(({ id, scenario }) => findLesson(id) ?? scenario));
  const minutes = Math.round((slides.length * SECONDS_PER_SLIDE) / 60);
  return Math.max(1, minutes) + lessons.size * EXERCISE_MINUTES;
}

/** To the nearest half hour, from one hour up: "2 hours", "2½ hours". */
export function formatHours(minutes: number): string {
  const halves = Math.round(minutes / 30);
  return `${Math.floor(halves / 2)}${halves % 2 ? '½' : ''} ${halves === 2 ? 'hour' : 'hours'}`;
}
