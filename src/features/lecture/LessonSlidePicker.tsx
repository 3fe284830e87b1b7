import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { ScenarioOptions } from '../../page/components/ScenarioOptions';
import { usePageSession } from '../../page/hooks/useSession';
import { FIRST_LESSON_ID } from '../../page/initialView';
import type { LoadedPlaylist } from './playlistPlayer';
import { isRunSlide, type RunSlide } from './playlistSlides';
import { loadLessonSlides } from './playlists';

interface LessonSlidePickerProps {
  readonly playlist: LoadedPlaylist;
  children(slide: RunSlide): ReactNode;
}

/** Lists the slides of any built-in lesson, for adding to a playlist. */
export function LessonSlidePicker({ playlist, children }: LessonSlidePickerProps) {
  const session = usePageSession();
  const { catalogue } = session.scenarios;
  const lessons = useMemo(() => catalogue.filter(({ beats: slides }) => slides), [catalogue]);
  const [id, setId] = useState(() => playlist.beats.findLast(isRunSlide)?.id ?? FIRST_LESSON_ID);
  const [slides, setSlides] = useState<readonly RunSlide[]>([]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the lesson does not depend on the playlist
  useEffect(() => {
    let isCurrent = true;
    void loadLessonSlides(session, playlist, id).then((found) => isCurrent && setSlides(found));
    return () => {
      isCurrent = false;
    };
  }, [session, id]);
  return (
    <section className="ar-story" aria-label="Add slides">
      <label className="ar-head">
        Add slides of
        <select className="select" value={id} onChange={({ target }) => setId(target.value)}>
          <ScenarioOptions catalogue={lessons} />
        </select>
      </label>
      <ol>
        {slides.map((slide) => (
          <li key={`${slide.id} ${slide.beat}`}>{children(slide)}</li>
        ))}
      </ol>
    </section>
  );
}
