import type { LessonSection } from '#engine/scenario/course/types';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';
import { type CourseProgress, findEntry } from './courseProgress.ts';
import { listSections } from './lessonSections.ts';

export interface TickedSection extends LessonSection {
  /**
   * The kind of section, which decides when it gets its check mark. A `topic` gets it when it has
   * been read, an `exercise` when it has been solved, and the `recap` when the reader finishes the
   * lesson there.
   */
  readonly kind: 'topic' | 'exercise' | 'recap';
  /** The number of the section's last slide, counted from 1 like `slide`. */
  readonly lastSlide: number;
  readonly isTicked: boolean;
}

/**
 * Returns the sections of a lesson or of the tour, each with whether the reader has completed it.
 */
export function listTickedSections(deck: ActivePlaylist, saved: CourseProgress): TickedSection[] {
  const sections = listSections(deck);
  return sections.map((section, i) => {
    const following = sections[i + 1];
    const lastSlide = following ? following.slide - 1 : deck.slides.length;
    const exercises = listExercises(deck.slides.slice(section.slide - 1, lastSlide));
    if (exercises.length > 0) {
      const isSolved = exercises.every((id) => saved.includes(`solved:${id}`));
      return { ...section, lastSlide, kind: 'exercise', isTicked: isSolved };
    }
    const isTicked = wasRead(deck, section.slide, lastSlide, saved);
    return { ...section, lastSlide, kind: following ? 'topic' : 'recap', isTicked };
  });
}

/**
 * Returns the ids of the exercises that must be solved to complete a section with these slides. The
 * list is empty if the section also has ordinary runs, because its exercise is then only a warm-up.
 * An exercise that deliberately has no solution is left out.
 */
function listExercises(slides: readonly LoadedSlide[]): readonly (string | null)[] {
  const runs = slides.filter(isRunSlide);
  if (runs.some(({ scenario }) => !scenario.challenge)) return [];
  return runs.filter(({ scenario }) => scenario.challenge?.solution).map(({ id }) => id);
}

function wasRead(
  { lesson: id = '' }: ActivePlaylist,
  firstSlide: number,
  lastSlide: number,
  saved: CourseProgress,
): boolean {
  const read = findEntry(saved, 'read', id);
  if (read !== undefined) return read.split(',').includes(String(firstSlide));
  // Earlier releases stored only a place, which counts from 0, and took all before it as read.
  return saved.includes(`finished:${id}`) || lastSlide <= Number(findEntry(saved, 'at', id));
}
