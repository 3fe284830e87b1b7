import { THE_PROBLEM } from './tourProblem';
import type { FigureName, LessonContent, SlideText } from './types';

/** The tour is named after its first scenario, as a lesson is. */
export const TOUR_ID = 'ten-minutes';
export const TOUR_TITLE = 'Paxos in ten minutes';

interface Chapter {
  readonly title: string;
  /** A chapter has either runs or fixed figures. */
  readonly scenarios?: readonly string[];
  readonly figures?: readonly SlideText[];
}

const LAST_SCENARIO_ID = 'ten-minutes/crashed-server';

const CHAPTERS: readonly Chapter[] = [
  { title: 'The problem', figures: THE_PROBLEM },
  { title: 'One request', scenarios: [TOUR_ID] },
  { title: 'A second proposer', scenarios: ['ten-minutes/second-proposer'] },
  { title: 'Holes', scenarios: ['ten-minutes/holes'] },
  { title: 'Forgetting', scenarios: ['ten-minutes/forgetting', LAST_SCENARIO_ID] },
];

const RECAP: SlideText = {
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

/** The main ideas in five chapters. It is presented like a lesson, but is no part of the course. */
export const TOUR: Required<LessonContent> & { readonly id: string } = {
  id: TOUR_ID,
  scenarios: CHAPTERS.flatMap(({ scenarios = [] }) => scenarios),
  textFirst: THE_PROBLEM,
  textAfter: { [LAST_SCENARIO_ID]: RECAP },
};

export const isTourScenario = (id: string | null): boolean =>
  TOUR.scenarios.some((one) => one === id);

/** Such as "2 of 5 · One request". Null for a slide that is in no chapter, such as the recap. */
export function formatChapter(slide: {
  readonly id?: string | null;
  readonly figure?: FigureName;
}): string | null {
  const index = CHAPTERS.findIndex(
    ({ scenarios = [], figures = [] }) =>
      scenarios.some((id) => id === slide.id) ||
      figures.some(({ figure }) => figure === slide.figure),
  );
  const chapter = CHAPTERS[index];
  return chapter ? `${index + 1} of ${CHAPTERS.length} · ${chapter.title}` : null;
}
