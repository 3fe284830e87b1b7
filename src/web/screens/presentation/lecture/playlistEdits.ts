import { findLesson, formatLessonTitle } from '#engine/scenario/course/course';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';

export type Slides = readonly LoadedSlide[];

/**
 * Moves the slides at `indexes` so that they are together, in front of the slide at index `before`.
 * Pass the list's length as `before` to move them to the end.
 * @returns the reordered slides, and the new indexes of the moved ones
 */
export function moveSlides<T>(
  slides: readonly T[],
  indexes: readonly number[],
  before: number,
): { readonly slides: readonly T[]; readonly indexes: readonly number[] } {
  const moved = slides.filter((_, at) => indexes.includes(at));
  const start = before - indexes.filter((at) => at < before).length;
  return {
    slides: removeSlides(slides, indexes).toSpliced(start, 0, ...moved),
    indexes: moved.map((_, i) => start + i),
  };
}

export const removeSlides = <T>(slides: readonly T[], indexes: readonly number[]): readonly T[] =>
  slides.filter((_, at) => !indexes.includes(at));

/**
 * Returns the indexes of each lesson's slides in a playlist, keyed by the lesson's title. A text
 * slide between two slides of the same lesson counts as part of that lesson.
 */
export function groupByLesson(slides: Slides): ReadonlyMap<string, readonly number[]> {
  const titles = slides.map(getLessonTitle);
  const groups = new Map<string, readonly number[]>();
  for (const at of titles.keys()) {
    const title = titles.slice(0, at + 1).findLast(Boolean);
    if (title && title === titles.slice(at).find(Boolean))
      groups.set(title, [...(groups.get(title) ?? []), at]);
  }
  return groups;
}

function getLessonTitle(slide: LoadedSlide): string | undefined {
  const lesson = findLesson(isRunSlide(slide) ? slide.id : slide.lesson);
  if (lesson) return formatLessonTitle(lesson);
  return isRunSlide(slide) ? slide.scenario.title : undefined;
}

interface Edit {
  readonly before: LoadedPlaylist;
  /**
   * The name of the text field that this edit was typed in, if any. Consecutive typing in one field
   * is undone as one edit.
   */
  readonly field: string | undefined;
}

// Keyed by the slides themselves, so that the history outlives the dialog but not the playlist.
const edits = new WeakMap<Slides, Edit>();
const undone = new WeakMap<Slides, LoadedPlaylist>();

/**
 * Applies a change to a playlist and records it for undo. Consecutive typing in one field counts as
 * a single edit, unless an undo came in between.
 * @returns the edited playlist. It always has a new `slides` array, because the undo history is
 *   keyed by that array.
 */
export function recordEdit(
  before: LoadedPlaylist,
  change: Partial<LoadedPlaylist>,
  field?: string,
): LoadedPlaylist {
  const { title, slides } = { ...before, ...change };
  const after = { title, slides: [...slides] };
  const last = edits.get(before.slides);
  const isTypingOn = field !== undefined && last?.field === field && !undone.has(before.slides);
  edits.set(after.slides, isTypingOn ? last : { before, field });
  return after;
}

export const getPlaylistBeforeEdit = ({ slides }: LoadedPlaylist): LoadedPlaylist | undefined =>
  edits.get(slides)?.before;

export const recordPlaylistUndo = (before: LoadedPlaylist, after: LoadedPlaylist): void =>
  void undone.set(after.slides, before);

export const getPlaylistBeforeUndo = ({ slides }: LoadedPlaylist): LoadedPlaylist | undefined =>
  undone.get(slides);
