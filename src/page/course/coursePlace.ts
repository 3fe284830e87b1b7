import { COURSE_LESSONS, findLesson, type NumberedLesson } from '../../scenario/course/course';
import { getLessonProgress, isPlace, parseProgress } from './courseProgress';

export interface CoursePlace {
  readonly lesson: NumberedLesson;
  /** From 0, the title. */
  readonly slide: number;
  /** The id of the earlier version of the lesson whose slide that is. */
  readonly version?: string;
}

/**
 * The slide on which the reader stopped or, after a recap, the next unfinished lesson. Null before
 * the course and after it. Progress without a slide continues from its latest milestone.
 */
export function findPlaceToContinue(saved = parseProgress()): CoursePlace | null {
  const last = saved.findLast(isPlace) ?? saved.at(-1);
  const [kind, id, at] = last?.split(':') ?? [];
  const lesson = findLesson(id);
  if (!lesson) return null;
  const isUnfinished = (one: NumberedLesson): boolean => !getLessonProgress(one, saved).finished;
  if (kind === 'at' ? at !== 'end' : isUnfinished(lesson)) {
    // Another version of the lesson numbers its slides differently.
    const version = lesson.versions.find((one) => one.id === id);
    if (!version || !/^\d+$/.test(at ?? '')) return { lesson, slide: 0 };
    const isCurrent = version === lesson.versions.at(-1);
    return { lesson, slide: Number(at), ...(!isCurrent && { version: version.id }) };
  }
  const next = [...COURSE_LESSONS.slice(lesson.number), ...COURSE_LESSONS].find(isUnfinished);
  return next ? { lesson: next, slide: 0 } : null;
}
