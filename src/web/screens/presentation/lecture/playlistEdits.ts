import { findLesson, formatLessonTitle } from '#engine/scenario/course/course';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';

export type Slides = readonly LoadedSlide[];

/**
 * Gathers the slides at `indexes` in front of the slide at `before`, which may be the length.
 * @returns the new order, and the indexes of those slides in it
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

/** The indexes of each lesson's slides, by its title. A text between two of them counts too. */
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
  /** The field that was typed in, if any. */
  readonly field: string | undefined;
}

// Keyed by the slides themselves, so that the history outlives the dialog but not the playlist.
const edits = new WeakMap<Slides, Edit>();
const undone = new WeakMap<Slides, LoadedPlaylist>();

/**
 * Typing on in one field is a single edit, unless an undo came between.
 * @returns the edited playlist, with a list of slides of its own even if only the title changed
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
