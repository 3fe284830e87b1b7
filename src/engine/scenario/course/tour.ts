import { THE_PROBLEM } from './tourProblem.ts';
import type { FigureName, LessonContent, SlideText } from './types.ts';

/** The id of the introductory tour. As for a lesson, it is the id of the first scenario. */
export const TOUR_ID = 'why-paxos';
export const TOUR_TITLE = 'Paxos in ten minutes';

interface Chapter {
  readonly title: string;
  /**
   * The ids of the scenarios that the chapter plays. A chapter has either `scenarios` or `figures`.
   */
  readonly scenarios?: readonly string[];
  readonly figures?: readonly SlideText[];
}

interface TourVersion extends Required<LessonContent> {
  readonly id: string;
  readonly chapters: readonly Chapter[];
}

const FIRST_CHAPTER: Chapter = { title: 'The problem', figures: THE_PROBLEM };

/**
 * The chapters of the introductory tour. Each mechanism of Paxos is introduced after the failure
 * that it prevents.
 */
const CHAPTERS: readonly Chapter[] = [
  FIRST_CHAPTER,
  { title: 'Voting', scenarios: [TOUR_ID, 'why-paxos/split-vote'] },
  { title: 'Asking first', scenarios: ['why-paxos/ask-first'] },
  { title: 'The promise', scenarios: ['why-paxos/slow-accept', 'why-paxos/promise'] },
  { title: 'One request', scenarios: ['why-paxos/one-request'] },
  { title: 'Holes', scenarios: ['why-paxos/hole'] },
  { title: 'Forgetting', scenarios: ['why-paxos/forgetting'] },
];

const RECAP: SlideText = {
  heading: 'Recap',
  text: [
    '- Copies can diverge, so all servers follow one log. A majority chooses each entry.',
    '- Votes can split, so servers vote again in higher ballots.',
    '- That could choose a second value, so a proposer asks first, and adopts the vote with the highest ballot.',
    '- Answers can go out of date, so each is a promise to reject lower ballots.',
    '- No-ops fill holes, and servers forget only what all have applied.',
  ].join('\n'),
  notes:
    'In the sandbox you can send requests, drop messages and crash servers. The course takes each of these ideas further.',
};

const FORMER_CHAPTERS: readonly Chapter[] = [
  FIRST_CHAPTER,
  { title: 'One request', scenarios: ['ten-minutes'] },
  { title: 'A second proposer', scenarios: ['ten-minutes/second-proposer'] },
  { title: 'Holes', scenarios: ['ten-minutes/holes'] },
  { title: 'Forgetting', scenarios: ['ten-minutes/forgetting', 'ten-minutes/crashed-server'] },
];

const FORMER_RECAP: SlideText = {
  heading: 'Recap',
  text: [
    '- Paxos chooses at most one value per instance, so all servers apply the same log.',
    '- In phase 1, a majority promises to reject lower ballots. If any of them reports a vote, the proposer adopts the one with the highest ballot.',
    '- In phase 2, a value is chosen once a majority accepts it in one ballot. Majorities overlap, so later proposers keep it.',
    '- No-ops fill holes. An instance is forgotten once every server is known to have applied it.',
  ].join('\n'),
  notes:
    'In the sandbox you can send requests, drop messages and crash servers. The course takes each of these ideas in turn, and shows what goes wrong without it.',
};

function createVersion(chapters: readonly Chapter[], recap: SlideText): TourVersion {
  const scenarios = chapters.flatMap((chapter) => chapter.scenarios ?? []);
  const firstId = scenarios[0] as string;
  const lastId = scenarios.at(-1) as string;
  return {
    id: firstId,
    chapters,
    scenarios,
    textFirst: THE_PROBLEM,
    textAfter: { [lastId]: recap },
  };
}

/**
 * The current version of the introductory tour. It is presented like a lesson, but is not part of
 * the course.
 */
export const TOUR: TourVersion = createVersion(CHAPTERS, RECAP);

/**
 * The previous version of the introductory tour. It is kept because published links, playlists and
 * embeds refer to its slides by number.
 */
export const FORMER_TOUR: TourVersion = createVersion(FORMER_CHAPTERS, FORMER_RECAP);

/** All versions of the introductory tour, oldest first. */
export const TOUR_VERSIONS: readonly TourVersion[] = [FORMER_TOUR, TOUR];

/**
 * Whether this id is a scenario of any version of the introductory tour. That includes the tour's
 * own id, which is the id of its first scenario.
 */
export const isTourScenario = (id: string | null | undefined): boolean =>
  TOUR_VERSIONS.some(({ scenarios }) => scenarios.some((one) => one === id));

interface TourSlide {
  readonly id?: string | null;
  readonly figure?: FigureName;
}

/**
 * Returns the chapters of the tour version with this id, or an empty list for any other slide deck.
 */
export const listChapters = (deckId: string | undefined): readonly Chapter[] =>
  TOUR_VERSIONS.find(({ id }) => id === deckId)?.chapters ?? [];

export const isInChapter = (slide: TourSlide, { scenarios = [], figures = [] }: Chapter): boolean =>
  scenarios.some((id) => id === slide.id) || figures.some(({ figure }) => figure === slide.figure);

/**
 * Returns the label of the tour chapter that contains the slide, such as "Chapter 2 · Voting".
 * Returns null outside the tour, and for a slide that is in no chapter, such as the recap.
 */
export function formatChapter(deckId: string | undefined, slide: TourSlide): string | null {
  const chapters = listChapters(deckId);
  const index = chapters.findIndex((one) => isInChapter(slide, one));
  const chapter = chapters[index];
  return chapter ? `Chapter ${index + 1} · ${chapter.title}` : null;
}
