import { BEYOND_PAXOS } from './beyondPaxos.ts';
import { ONE_VALUE } from './oneValue.ts';
import { REPLICATED_STORE } from './replicatedStore.ts';
import { STABLE_LEADER } from './stableLeader.ts';
import { isTourScenario, TOUR_VERSIONS } from './tour.ts';
import type { CourseLesson, CoursePart, LessonContent, SlideText } from './types.ts';

export const COURSE_PARTS: readonly CoursePart[] = [
  ONE_VALUE,
  REPLICATED_STORE,
  STABLE_LEADER,
  BEYOND_PAXOS,
];

/** One version of a lesson's slides: either the current version or one from an earlier release. */
export interface LessonVersion extends LessonContent {
  /**
   * Identifies this version in playlists, embeds and saved progress. It is the id of the version's
   * first scenario that no earlier version contains.
   */
  readonly id: string;
}

export interface NumberedLesson extends CourseLesson {
  /** The lesson's id, which is the id of its first scenario. */
  readonly id: string;
  /** The lesson's position in the course, counting from 1. */
  readonly number: number;
  readonly part: CoursePart;
  /** All versions of the lesson, oldest first. The last one is the current version. */
  readonly versions: readonly LessonVersion[];
}

export const COURSE_LESSONS: readonly NumberedLesson[] = COURSE_PARTS.flatMap((part) =>
  part.lessons.map((lesson) => ({ ...lesson, part })),
).map((lesson, i) => ({
  ...lesson,
  id: lesson.scenarios[0] as string,
  number: i + 1,
  versions: listVersions(lesson),
}));

function listVersions(lesson: CourseLesson): LessonVersion[] {
  const contents = [...(lesson.formerly ?? []), lesson].map(
    (one): LessonContent => ('scenarios' in one ? one : { scenarios: one }),
  );
  return contents.map(({ scenarios, textFirst = [], textAfter = {} }, i) => {
    const earlier = contents.slice(0, i).flatMap((one) => one.scenarios);
    const id = scenarios.find((one) => !earlier.includes(one)) as string;
    return { id, scenarios, textFirst, textAfter };
  });
}

export const getTextsAfter = ({ textAfter }: LessonContent, scenarioId: string): SlideText[] =>
  [textAfter?.[scenarioId] ?? []].flat();

/** Returns a lesson's text slides in order, without its title slide and its recap. */
export const listTexts = (content: LessonContent): SlideText[] => [
  ...(content.textFirst ?? []),
  ...content.scenarios.flatMap((id) => getTextsAfter(content, id)),
];

/** Returns the course lesson that contains this scenario, either now or in an earlier version. */
export const findLesson = (scenarioId: string | null | undefined): NumberedLesson | undefined =>
  COURSE_LESSONS.find(({ versions }) =>
    versions.some(({ scenarios }) => scenarios.some((id) => id === scenarioId)),
  );

/**
 * Returns all versions of the course lesson, or of the introductory tour, that contains or once
 * contained this scenario.
 */
export const listDeckVersions = (scenarioId: string): readonly LessonVersion[] =>
  isTourScenario(scenarioId) ? TOUR_VERSIONS : (findLesson(scenarioId)?.versions ?? []);

/**
 * Returns the lesson version that a playlist or embed refers to when it names this scenario. That
 * is the earliest version that contains the scenario.
 */
export const findNamedVersion = (scenarioId: string): LessonVersion | undefined =>
  listDeckVersions(scenarioId).find(({ scenarios }) => scenarios.includes(scenarioId));

/**
 * Returns the latest lesson version that contains this scenario. The scenario is presented as part
 * of that version.
 */
export const findLatestVersion = (scenarioId: string): LessonVersion | undefined =>
  listDeckVersions(scenarioId).findLast(({ scenarios }) => scenarios.includes(scenarioId));

/**
 * Returns the course lesson that follows the lesson `deckId`. If `deckId` is the introductory tour,
 * it returns the first lesson.
 */
export function findNextLesson(deckId: string | undefined): NumberedLesson | undefined {
  if (isTourScenario(deckId)) return COURSE_LESSONS[0];
  const lesson = findLesson(deckId);
  return lesson && COURSE_LESSONS[lesson.number];
}

export const formatLessonTitle = ({ number, title }: NumberedLesson): string =>
  `${number}. ${title}`;

export const formatPartTitle = ({ title, lab }: CoursePart): string =>
  lab ? `${title} (${lab})` : title;
