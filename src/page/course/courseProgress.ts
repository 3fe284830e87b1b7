import type { NumberedLesson } from '../../scenario/course/course';
import type { ActivePlaylist, PlaylistStore } from '../../session/lesson/playlistPlayer';
import type { Session } from '../../session/session';
import { layoutLocalStorage } from '../browser';
import type { LayoutStore } from '../layout';
import { savePlaylistToContinue } from './playlistProgress';

/** Lessons are started and finished; the scenario of an exercise is solved. */
type Milestone = 'started' | 'finished' | 'solved';

/** Oldest first: milestones such as `finished:ID`, and for each deck one `at:ID:SLIDE` or `at:ID:end`. */
export type CourseProgress = readonly string[];

const KEY = 'progress';
const listeners = new Set<() => void>();

/** Read afresh each time, because other tabs add to it. */
export const readProgressText = (): string => layoutLocalStorage.getItem(KEY) ?? '';

export const parseProgress = (text = readProgressText()): CourseProgress =>
  text.split(' ').filter(Boolean);

function save(progress: CourseProgress): void {
  layoutLocalStorage.setItem(KEY, progress.join(' '));
  for (const listener of listeners) listener();
}

export function subscribeToProgress(listener: () => void): () => void {
  listeners.add(listener);
  addEventListener('storage', listener);
  return () => {
    listeners.delete(listener);
    removeEventListener('storage', listener);
  };
}

function recordMilestone(milestone: Milestone, id: string): void {
  const [saved, word] = [parseProgress(), `${milestone}:${id}`];
  if (!saved.includes(word)) save([...saved, word]);
}

export const isPlace = (word: string): boolean => word.startsWith('at:');

export function resetProgress(): void {
  savePlaylistToContinue(null);
  save([]);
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

/**
 * A lesson is started once its title slide is left, and finished on its recap. A look at a title,
 * or at a lesson in the sandbox, does not move the reader's place.
 */
export function trackLessonProgress(
  { store, exercise }: Session,
  playlist: PlaylistStore,
  layout: LayoutStore,
): void {
  exercise.onSolved(() => {
    const { scenarioId } = store.getState();
    if (scenarioId !== null) recordMilestone('solved', scenarioId);
  });
  playlist.subscribe((deck) => recordSlide(deck, layout.getState().view === 'stage'));
  // The slide that the page started on counts once the reader leaves it for the map.
  layout.subscribe(({ view }, before) => {
    if (view === 'home' && before.view === 'stage') recordSlide(playlist.getState(), true);
  });
}

function recordSlide(deck: ActivePlaylist | null, isPresented: boolean): void {
  if (!deck || deck.at === 0) return;
  const isAtRecap = deck.at === deck.slides.length - 1;
  if (isPresented) savePlaylistToContinue(deck.lesson || isAtRecap ? null : deck);
  if (!deck.lesson) return;
  recordMilestone('started', deck.lesson);
  if (isAtRecap) recordMilestone('finished', deck.lesson);
  if (!isPresented) return;
  const prefix = `at:${deck.lesson}:`;
  const others = parseProgress().filter((word) => !word.startsWith(prefix));
  save([...others, prefix + (isAtRecap ? 'end' : deck.at)]);
}
