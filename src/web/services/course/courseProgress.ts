import type { NumberedLesson } from '#engine/scenario/course/course';
import { createStoredText } from '../storage.ts';
import { savePlaylistToContinue } from './playlistProgress.ts';

/** Lessons are started and finished; the scenario of an exercise is solved. */
type Milestone = 'started' | 'finished' | 'solved';

/**
 * A deck has at most one entry of each kind. Its place is `at:ID:SLIDE`, counted from 0, or
 * `at:ID:end`. `read:ID:2,6` has the first slides of its ticked sections, numbered from 1.
 */
type EntryKind = 'at' | 'read';

/** Oldest first: milestones such as `finished:ID`, and the decks' entries. */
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

/** Replaces the deck's entry of that kind, which thereby becomes the latest. */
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

/** Brings back what a reset erased. What was done since stays, and its places are the latest. */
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

/** Progress in any version counts. An exercise that opens the lesson is only a warm-up. */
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
