import { createHash } from './urlOptions.ts';

/** What the Practice screen shows. With neither option, it continues where the student left off. */
export interface PracticeLink {
  /** A problem's id, or a kind of problem: `table`, `next` or `change`. */
  readonly problem: string | null;
  /** A table of the user's own, which takes precedence. Empty for the form to enter one. */
  readonly table: string | null;
}

export const linkToProblem = (problem: string): PracticeLink => ({ problem, table: null });

export function getPracticeUrlOptions({ problem, table }: PracticeLink): string[] {
  if (table === null) return problem === null ? [] : [`problem=${encodeURIComponent(problem)}`];
  const encoded = new URLSearchParams({ table }).toString().replace(/%3A|%2C/g, decodeURIComponent);
  // `repairHash` would take any other ending for a messaging app's punctuation.
  return /[\w-]$/.test(table) ? [encoded] : [encoded, 'problem=table'];
}

export const createPracticeHash = (link: PracticeLink): string =>
  createHash('practice', getPracticeUrlOptions(link));

export const PRACTICE_TITLES = {
  table: 'Could this happen?',
  next: 'What happens next?',
  change: 'Is this change safe?',
};

const LESSON_PRACTICE: Readonly<Record<number, { title: string; link: PracticeLink }>> = {
  1: { title: PRACTICE_TITLES.next, link: linkToProblem('next') },
  2: { title: PRACTICE_TITLES.change, link: linkToProblem('change') },
  3: { title: PRACTICE_TITLES.table, link: linkToProblem('table') },
  4: { title: PRACTICE_TITLES.change, link: linkToProblem('change-server-first') },
  10: { title: 'What does the new leader propose?', link: linkToProblem('next2-10-5') },
};

/** The practice for the lesson with this number, from 1; null if it has none. */
export const findLessonPractice = (lesson: number): { title: string; link: PracticeLink } | null =>
  LESSON_PRACTICE[lesson] ?? null;
