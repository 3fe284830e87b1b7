import { type ReactNode, useEffect, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { useStore } from 'zustand';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { getRunSlideAt } from '#engine/session/lesson/playlistSlides';
import { usePageSession, useSession } from '../../../hooks/useSession';
import type { PresentationContext } from '../../../services/commands/presentationCommands';
import { getCurrentPlaylist } from '../../../services/course/playlists';
import { Handout, type HandoutOptions } from './Handout';
import { HandoutDialog } from './HandoutDialog';
import { SlideOverview } from './SlideOverview';
import type { SpeakerWindowHandle } from './speaker/useSpeakerSync';
import { useSpeakerSync } from './speaker/useSpeakerSync';

const DEFAULT_OPTIONS: HandoutOptions = { isCompact: true, hasQuestions: true, hasNotes: false };

/** The slide overview, the handout and the connection to the speaker window. */
export function LectureDialogs({
  presentation,
  speaker,
}: {
  readonly presentation: PresentationContext;
  readonly speaker: SpeakerWindowHandle | null;
}): ReactNode {
  useSpeakerSync(presentation, speaker);
  const playlist = useCurrentPlaylist();
  const sheet = useStore(presentation.ui, (place) => place.sheet);
  const isPrinting = useIsPrinting();
  const [options, setOptions] = useState(DEFAULT_OPTIONS);
  const close = () => presentation.ui.setState({ sheet: null });
  if (!playlist) return null;
  return (
    <>
      {sheet === 'overview' && (
        <SlideOverview playlist={playlist} presentation={presentation} onClose={close} />
      )}
      {sheet === 'hand-out' && (
        <HandoutDialog options={options} onChange={setOptions} onClose={close} />
      )}
      {(isPrinting || sheet === 'hand-out') &&
        createPortal(<Handout playlist={playlist} options={options} />, document.body)}
    </>
  );
}

/** The open playlist, or else all slides of the current lesson. */
function useCurrentPlaylist(): LoadedPlaylist | null {
  const session = usePageSession();
  const order = useStore(session.order);
  const scenario = useSession((state) => state.scenario);
  const [lesson, setLesson] = useState<LoadedPlaylist | null>(null);
  const lacksPlaylist = order === null;
  // biome-ignore lint/correctness/useExhaustiveDependencies: reloads when the scenario changes
  useEffect(() => {
    let isCurrent = lacksPlaylist;
    void getCurrentPlaylist(session).then((found) => isCurrent && setLesson(found));
    return () => {
      isCurrent = false;
    };
  }, [session, scenario, lacksPlaylist]);
  return (
    order ?? (lesson && getRunSlideAt(lesson.slides, 0)?.scenario === scenario ? lesson : null)
  );
}

/**
 * True while the browser prints, however printing was started. Renders synchronously, because the
 * browser does not wait.
 */
function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const begin = () => flushSync(() => setPrinting(true));
    const end = () => setPrinting(false);
    window.addEventListener('beforeprint', begin);
    window.addEventListener('afterprint', end);
    return () => {
      window.removeEventListener('beforeprint', begin);
      window.removeEventListener('afterprint', end);
    };
  }, []);
  return isPrinting;
}
