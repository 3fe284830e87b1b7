import { findLesson } from '#engine/scenario/course/course';
import { isInChapter, listChapters } from '#engine/scenario/course/tour';
import type { LessonSection } from '#engine/scenario/course/types';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';

/**
 * Returns the outline of a lesson or of the tour: the title and first slide of each section, ending
 * with the recap.
 */
export function listSections(deck: ActivePlaylist): readonly LessonSection[] {
  return [...listTopics(deck), { title: 'Recap', slide: deck.slides.length }];
}

function listTopics({ lesson: id, slides }: ActivePlaylist): readonly LessonSection[] {
  const lesson = findLesson(id);
  if (!lesson)
    return listChapters(id).map((chapter) => ({
      title: chapter.title,
      slide: slides.findIndex((slide) => isInChapter(slide, chapter)) + 1,
    }));
  const isCurrentVersion = lesson.versions.at(-1)?.id === id;
  if (isCurrentVersion) return lesson.sections;
  return slides.flatMap((slide, at) =>
    isRunSlide(slide) && slide.index === 0 ? { title: slide.scenario.title, slide: at + 1 } : [],
  );
}
