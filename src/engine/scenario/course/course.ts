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

/** The slides of a lesson, as they are now or as a release had them. */
export interface LessonVersion extends LessonContent {
  /** Its name in playlists, embeds and progress: its first scenario that no earlier version has. */
  readonly id: string;
}

export interface NumberedLesson extends CourseLesson {
  /** The id of its first scenario. */
  readonly id: string;
  /** From 1. */
  readonly number: number;
  readonly part: CoursePart;
  /** Oldest first. The last is the current one. */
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

/** The text slides between the title and the recap, in order. */
export const listTexts = (content: LessonContent): SlideText[] => [
  ...(content.textFirst ?? []),
  ...content.scenarios.flatMap((id) => getTextsAfter(content, id)),
];

/** The lesson that a scenario is or was part of. */
export const findLesson = (scenarioId: string | null | undefined): NumberedLesson | undefined =>
  COURSE_LESSONS.find(({ versions }) =>
    versions.some(({ scenarios }) => scenarios.some((id) => id === scenarioId)),
  );

/** The versions of the lesson, or of the tour, that a scenario is or was part of. */
export const listDeckVersions = (scenarioId: string): readonly LessonVersion[] =>
  isTourScenario(scenarioId) ? TOUR_VERSIONS : (findLesson(scenarioId)?.versions ?? []);

/** The version that a playlist or embed means by a scenario's id: the first one that had it. */
export const findNamedVersion = (scenarioId: string): LessonVersion | undefined =>
  listDeckVersions(scenarioId).find(({ scenarios }) => scenarios.includes(scenarioId));

/** The version in which a scenario is presented: the last one that has it. */
export const findLatestVersion = (scenarioId: string): LessonVersion | undefined =>
  listDeckVersions(scenarioId).findLast(({ scenarios }) => scenarios.includes(scenarioId));

/** The lesson after a deck of the course. The first one follows the tour. */
export function findNextLesson(deckId: string | undefined): NumberedLesson | undefined {
  if (isTourScenario(deckId)) return COURSE_LESSONS[0];
  const lesson = findLesson(deckId);
  return lesson && COURSE_LESSONS[lesson.number];
}

export const formatLessonTitle = ({ number, title }: NumberedLesson): string =>
  `${number}. ${title}`;

export const formatPartTitle = ({ title, lab }: CoursePart): string =>
  lab ? `${title} (${lab})` : title;
