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
  /** Null in the tour. */
  readonly lesson: NumberedLesson | null;
  /** From 0, the title. */
  readonly slide: number;
  /** The id of the tour, or of the earlier version of the lesson, whose slide that is. */
  readonly version?: string;
}

/** The URL options that name a place. A card's address and its click both come from here. */
export function getSlideAddress({ lesson, slide, version }: CoursePlace): {
  readonly scenario: string;
  readonly slide: number;
} {
  return { scenario: version ?? lesson?.versions.at(-1)?.id ?? TOUR_ID, slide: slide + 1 };
}

const getDeckId = (word: string | undefined): string | undefined => word?.split(':')[1];

/**
 * The slide on which the reader stopped or, in a finished lesson, the next unfinished lesson. Null before
 * the course and after it. Progress without a slide continues from its latest milestone.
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

/** A lesson is finished before its closing exercise. Any earlier place in it is a second reading. */
const isInLastSection = ({ sections }: NumberedLesson, place: CoursePlace | null): boolean =>
  place !== null && place.slide + 1 >= (sections.at(-1)?.slide ?? 0);

/** Where the reader left this lesson. Null if that was on its recap, or never. */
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
