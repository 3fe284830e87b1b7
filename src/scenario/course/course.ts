import { ONE_VALUE } from './oneValue';
import { REPLICATED_STORE } from './replicatedStore';
import { STABLE_LEADER } from './stableLeader';
import type { CourseLesson, CoursePart } from './types';

export const COURSE_PARTS: readonly CoursePart[] = [ONE_VALUE, REPLICATED_STORE, STABLE_LEADER];

export interface NumberedLesson extends CourseLesson {
  /** The id of its first scenario. */
  readonly id: string;
  /** From 1. */
  readonly number: number;
  readonly part: CoursePart;
}

export const COURSE_LESSONS: readonly NumberedLesson[] = COURSE_PARTS.flatMap((part) =>
  part.lessons.map((lesson) => ({ ...lesson, part })),
).map((lesson, i) => ({ ...lesson, id: lesson.scenarios[0] as string, number: i + 1 }));

/** The lesson that a scenario is part of. */
export const findLesson = (scenarioId: string | null | undefined): NumberedLesson | undefined =>
  COURSE_LESSONS.find(({ scenarios }) => scenarios.some((id) => id === scenarioId));

export const findNextLesson = ({ number }: NumberedLesson): NumberedLesson | undefined =>
  COURSE_LESSONS[number];

export const formatLessonTitle = ({ number, title }: NumberedLesson): string =>
  `${number}. ${title}`;

export const formatPartTitle = ({ title, lab }: CoursePart): string =>
  lab ? `${title} (${lab})` : title;
