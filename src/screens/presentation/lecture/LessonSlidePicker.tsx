import { Plus } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { getCourseSections, getScenarioGroups } from '../../../page/course/catalogueSections';
import { loadLessonSlides } from '../../../page/course/playlists';
import { usePageSession } from '../../../page/hooks/useSession';
import { FIRST_LESSON_ID } from '../../../page/url/initialView';
import { findLesson } from '../../../scenario/course/course';
import type { LoadedPlaylist } from '../../../session/playlist/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '../../../session/playlist/playlistSlides';
import { SlideText, SlideThumbnail } from './SlideThumbnail';

interface LessonSlidePickerProps {
  readonly playlist: LoadedPlaylist;
  onAdd(slides: readonly LoadedSlide[]): void;
}

/** Lists the slides of any built-in lesson, for adding to a playlist singly or all at once. */
export function LessonSlidePicker({ playlist, onAdd }: LessonSlidePickerProps) {
  const session = usePageSession();
  const groups = useLessonGroups();
  const [id, setId] = useState(() => {
    const last = playlist.slides.findLast(isRunSlide)?.id ?? FIRST_LESSON_ID;
    return findLesson(last)?.id ?? last;
  });
  const [slides, setSlides] = useState<readonly LoadedSlide[]>([]);
  const [error, setError] = useState('');
  // biome-ignore lint/correctness/useExhaustiveDependencies: the lesson does not depend on the playlist
  useEffect(() => {
    let isCurrent = true;
    setSlides([]);
    setError('');
    loadLessonSlides(session, playlist, id).then(
      (found) => isCurrent && setSlides(found),
      ({ message }: Error) => isCurrent && setError(message),
    );
    return () => {
      isCurrent = false;
    };
  }, [session, id]);
  return (
    <section className="playlist-editor-lesson" aria-label="Add slides">
      <div className="playlist-editor-head">
        <select
          className="select"
          aria-label="Lesson to add from"
          value={id}
          onChange={({ target }) => setId(target.value)}
        >
          {groups.map(({ title, entries }) => (
            <optgroup key={title} label={title}>
              {entries.map((entry) => (
                <option key={entry.id} value={entry.id}>
                  {entry.title}
                </option>
              ))}
            </optgroup>
          ))}
        </select>
        <button
          type="button"
          className="button"
          disabled={slides.length === 0}
          onClick={() => onAdd(slides)}
        >
          <Plus aria-hidden="true" /> Add whole lesson
        </button>
      </div>
      {error && <p role="alert">This lesson could not be loaded: {error}</p>}
      <ol>
        {slides.map((slide, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list is only ever replaced as a whole
          <li key={i}>
            <button type="button" className="playlist-editor-add" onClick={() => onAdd([slide])}>
              <SlideThumbnail of={slide} isLazy />
              <span>
                <Plus className="playlist-editor-add-mark" aria-label="Add:" />{' '}
                <SlideText of={slide} />
              </span>
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The course's lessons, then every other scenario that has slides. */
function useLessonGroups() {
  const { catalogue } = usePageSession().scenarios;
  return useMemo(() => {
    const others = catalogue.filter(({ id, beats }) => beats && !findLesson(id));
    return [...getCourseSections(catalogue), ...getScenarioGroups(others)].filter(
      ({ entries }) => entries.length > 0,
    );
  }, [catalogue]);
}
