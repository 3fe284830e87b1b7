import type { NumberedLesson } from '#engine/scenario/course/course';
import { createStoredText } from '../storage.ts';
import { savePlaylistToContinue } from './playlistProgress.ts';

/**
 * An achievement in the reader's saved course progress. `started` and `finished` apply to a lesson,
 * and `solved` to the scenario of an exercise.
 */
type Milestone = 'started' | 'finished' | 'solved';

/**
 * The kinds of progress entry that are stored at most once for each lesson and for the tour.
 * `at:ID:SLIDE` is the reader's position, with slides counted from 0, and `at:ID:end` means the
 * end. `read:ID:2,6` lists the sections that have been read, each by its first slide, counted from
 * 1.
 */
type EntryKind = 'at' | 'read';

/**
 * The reader's saved progress in the course, as a list of entries, oldest first. They are
 * milestones such as `finished:ID`, and positions such as `at:ID:3`.
 */
export type CourseProgress = readonly string[];

const stored = createStoredText('progress');
export const { read: readProgressText, subscribe: subscribeToProgress } = stored;

export const parseProgress = (text = readProgressText()): CourseProgress =>
  text.split(' ').filter(Boolean);

const save = (progress: CourseProgress): void => stored.write(progress.join(' '));

export function recordMilestone(milestone: Milestone, id: string): void {
  const [saved, word] = [parseProgress(), `${milestone}:${id}`];
  if (!saved.includes(word)) save([...saved, word]);
}

/**
 * Saves the reader's position (`at`) or read sections (`read`) for a lesson, replacing its earlier
 * entry of that kind. The new entry goes last, so that it counts as the most recent.
 */
export function recordEntry(kind: EntryKind, id: string, value: string): void {
  const prefix = `${kind}:${id}:`;
  const others = parseProgress().filter((word) => !word.startsWith(prefix));
  save([...others, prefix + value]);
}

export function findEntry(saved: CourseProgress, kind: EntryKind, id: string): string | undefined {
  const prefix = `${kind}:${id}:`;
  return saved.findLast((word) => word.startsWith(prefix))?.slice(prefix.length);
}

export const isPlace = (word: string): boolean => word.startsWith('at:');

export function resetProgress(): void {
  savePlaylistToContinue(null);
  save([]);
}

/**
 * Restores the course progress that a reset erased. Progress made since the reset is kept, and its
 * positions count as the most recent.
 */
export function restoreProgress(erased: CourseProgress): void {
  const since = parseProgress();
  save(erased);
  for (const [kind, id = '', value = ''] of since.map((word) => word.split(':'))) {
    if (kind === 'at') recordEntry(kind, id, value);
    else if (kind === 'read') {
      const slides = `${findEntry(erased, kind, id) ?? ''},${value}`.split(',').filter(Boolean);
      recordEntry(kind, id, [...new Set(slides)].join());
    } else recordMilestone(kind as Milestone, id);
  }
}

/**
 * Returns whether the reader has started a lesson, finished it, and solved its exercise. Progress
 * in any version of the lesson counts. An exercise at the very start of a lesson is only a warm-up,
 * and does not count.
 */
export function getLessonProgress(
  { versions }: Pick<NumberedLesson, 'versions'>,
  saved = parseProgress(),
): Record<Milestone, boolean> {
  const has = (milestone: Milestone, ids: readonly string[]): boolean =>
    ids.some((id) => saved.includes(`${milestone}:${id}`));
  const decks = versions.map(({ id }) => id);
  const exercises = versions.flatMap(({ scenarios }) => scenarios.slice(1));
  return {
    started: has('started', decks),
    finished: has('finished', decks),
    solved: has('solved', exercises),
  };
}
