import { createHash } from './urlOptions.ts';

/**
 * The URL options that say what the *Practice* screen shows. If both are null, it continues where
 * the student left off.
 */
export interface PracticeLink {
  /** The id of the problem to show, or a kind of problem: `table`, `next` or `change`. */
  readonly problem: string | null;
  /**
   * A table of acceptors' votes that the user has entered, which takes precedence over `problem`.
   * An empty string shows the form for entering one.
   */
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

/**
 * Returns the title and link of the practice problems for the lesson with this number, counted from
 * 1. Returns null if the lesson has none.
 */
export const findLessonPractice = (lesson: number): { title: string; link: PracticeLink } | null =>
  LESSON_PRACTICE[lesson] ?? null;
