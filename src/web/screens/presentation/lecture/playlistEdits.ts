import { findLesson, formatLessonTitle } from '#engine/scenario/course/course';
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
  readonly before: Slides;
  /** The field that was typed in, if any. */
  readonly field: string | undefined;
}

// Keyed by the slides themselves, so that the history outlives the dialog but not the playlist.
const edits = new WeakMap<Slides, Edit>();
const undone = new WeakMap<Slides, Slides>();

/** Typing on in one field is a single edit. */
export function recordEdit(before: Slides, after: Slides, field?: string): void {
  const last = edits.get(before);
  edits.set(after, field !== undefined && last?.field === field ? last : { before, field });
}

export const getSlidesBeforeEdit = (slides: Slides): Slides | undefined =>
  edits.get(slides)?.before;

export const recordPlaylistUndo = (before: Slides, after: Slides): void =>
  void undone.set(after, before);

export const getSlidesBeforeUndo = (slides: Slides): Slides | undefined => undone.get(slides);
