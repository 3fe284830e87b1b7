import { Plus } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { findLesson } from '#engine/scenario/course/course';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide, type LoadedSlide } from '#engine/session/lesson/playlistSlides';
import { usePageSession } from '../../../hooks/useSession.ts';
import { getCourseSections } from '../../../services/course/courseSections.ts';
import { getScenarioGroups } from '../../../services/course/librarySections.ts';
import { loadDraftSlides, loadLessonSlides } from '../../../services/course/playlistEditing.ts';
import { isPlaylistDraft } from '../../../services/saving/savedRun.ts';
import { FIRST_LESSON_ID } from '../../../services/url/initialView.ts';
import { SlideText, SlideThumbnail } from '../deck/SlideThumbnail.tsx';

/**
 * The prefix of a draft's id in the lesson list, which distinguishes it from the id of a built-in
 * scenario.
 */
const DRAFT = 'draft:';

interface LessonSlidePickerProps {
  readonly playlist: LoadedPlaylist;
  onAdd(slides: readonly LoadedSlide[]): void;
}

/** Lists the slides of a built-in lesson or a draft, for adding to a playlist singly or all at once. */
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
    const draft = session.drafts.store.getState().all.find((one) => DRAFT + one.id === id);
    const load = async () =>
      draft ? loadDraftSlides(playlist, draft.text) : loadLessonSlides(session, playlist, id);
    load().then(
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

/**
 * Returns the groups of lessons from which slides can be added: the user's drafts, the course's
 * lessons, and all other scenarios that have slides.
 */
function useLessonGroups() {
  const { scenarios, drafts } = usePageSession();
  const { catalogue } = scenarios;
  const all = useStore(drafts.store, (state) => state.all);
  const builtIn = useMemo(() => {
    const others = catalogue.filter(({ id, beats }) => beats && !findLesson(id));
    return [...getCourseSections(catalogue), ...getScenarioGroups(others)];
  }, [catalogue]);
  const own = all
    .filter((draft) => draft.slides > 0 && !isPlaylistDraft(draft))
    .map(({ id, title }) => ({ id: DRAFT + id, title }));
  return [{ title: 'Your drafts', entries: own }, ...builtIn].filter(
    ({ entries }) => entries.length > 0,
  );
}
