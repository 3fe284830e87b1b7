import {
  COURSE_LESSONS,
  findLesson,
  type LessonVersion,
  type NumberedLesson,
} from '#engine/scenario/course/course';
import { isTourScenario, TOUR_ID, TOUR_VERSIONS } from '#engine/scenario/course/tour';
import {
  type CourseProgress,
  getLessonProgress,
  isPlace,
  parseProgress,
} from './courseProgress.ts';

export interface CoursePlace {
  /** The lesson that the reader is in, or null if they are in the introductory tour. */
  readonly lesson: NumberedLesson | null;
  /** The index of the slide, counted from 0. In a lesson, slide 0 is the title slide. */
  readonly slide: number;
  /**
   * The id of the deck that `slide` refers to, if that is the tour or an earlier version of the
   * lesson.
   */
  readonly version?: string;
}

/**
 * Returns the URL options that open a slide of the course. A lesson card uses them for both its
 * link and its click handler, so that the two agree.
 */
export function getSlideAddress({ lesson, slide, version }: CoursePlace): {
  readonly scenario: string;
  readonly slide: number;
} {
  return { scenario: version ?? lesson?.versions.at(-1)?.id ?? TOUR_ID, slide: slide + 1 };
}

const getDeckId = (word: string | undefined): string | undefined => word?.split(':')[1];

/**
 * Returns where the reader should continue the course: the slide on which they stopped or, if that
 * lesson is finished, the next unfinished lesson. Returns null if they have not started the course
 * or have finished it. If no slide is saved, it uses the lesson of the latest progress entry.
 */
export function findPlaceToContinue(saved = parseProgress()): CoursePlace | null {
  const wasInTour = isTourScenario(getDeckId(saved.findLast(isPlace)));
  const isTourFinished = getLessonProgress({ versions: TOUR_VERSIONS }, saved).finished;
  const tourPlace = wasInTour && !isTourFinished && findPlaceInTour(saved);
  if (tourPlace) return tourPlace;

  const inCourse = saved.filter((word) => !isTourScenario(getDeckId(word)));
  const last = inCourse.findLast(isPlace) ?? inCourse.at(-1);
  const lesson = findLesson(getDeckId(last));
  if (!last || !lesson) return null;
  const isUnfinished = (one: NumberedLesson): boolean => !getLessonProgress(one, saved).finished;
  const isUnderWay = isUnfinished(lesson)
    ? !last.endsWith(':end')
    : isInLastSection(lesson, findPlaceInLesson(lesson, saved));
  const following = [...COURSE_LESSONS.slice(lesson.number), ...COURSE_LESSONS];
  const next = isUnderWay ? lesson : following.find(isUnfinished);
  if (!next) return null;
  return findPlaceInLesson(next, saved) ?? { lesson: next, slide: 0 };
}

/**
 * Whether a saved position is in the lesson's last section. This tells a reader who is still
 * working on a lesson from one who is only rereading it, because a lesson already counts as
 * finished before its closing exercise.
 */
const isInLastSection = ({ sections }: NumberedLesson, place: CoursePlace | null): boolean =>
  place !== null && place.slide + 1 >= (sections.at(-1)?.slide ?? 0);

/**
 * Returns the slide on which the reader left this lesson. Returns null if they never opened it, or
 * left it on its final recap slide.
 */
export function findPlaceInLesson(
  lesson: NumberedLesson,
  saved: CourseProgress,
): CoursePlace | null {
  const place = findSavedSlide(lesson.versions, saved);
  if (!place) return null;
  // Another version of the lesson numbers its slides differently.
  const isCurrent = place.version === lesson.versions.at(-1)?.id;
  return isCurrent ? { lesson, slide: place.slide } : { lesson, ...place };
}

export function findPlaceInTour(saved: CourseProgress): CoursePlace | null {
  const place = findSavedSlide(TOUR_VERSIONS, saved);
  return place && { lesson: null, ...place };
}

function findSavedSlide(
  versions: readonly LessonVersion[],
  saved: CourseProgress,
): { readonly version: string; readonly slide: number } | null {
  const word = saved
    .filter(isPlace)
    .findLast((one) => versions.some(({ id }) => id === getDeckId(one)));
  const [, version = '', slide = ''] = word?.split(':') ?? [];
  return /^\d+$/.test(slide) ? { version, slide: Number(slide) } : null;
}
