import { ChevronDown } from 'lucide-react';
import { useStore } from 'zustand';
import { formatChapter } from '#engine/scenario/course/tour';
import type { ActivePlaylist } from '#engine/session/lesson/playlistPlayer';
import { useEmbeddedIn } from '../../../hooks/useEmbeddedIn.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import './presentationNext.css';

/**
 * Returns the title to show for a playlist. For the introductory tour, this is the name of the
 * current chapter, even when only part of the tour is embedded.
 */
function getPlaylistTitle(playlist: ActivePlaylist): string {
  const slide = playlist.slides[playlist.at];
  const deck = playlist.excerptOf?.deck ?? playlist;
  const chapter = slide ? formatChapter(deck.lesson, slide) : null;
  return chapter ?? playlist.title;
}

/** The lesson or playlist title, as a button that opens the list of lessons. */
export function PresentationTitle() {
  const layout = useSessionPart('layout');
  const playlist = useStore(useSessionPart('order'));
  const lesson = useSession((state) => state.scenario.title);
  const title = playlist ? getPlaylistTitle(playlist) : lesson;
  const isEmbedded = useEmbeddedIn() !== null;
  if (isEmbedded)
    return (
      <h1 className="embed-title">
        <span>{title}</span>
      </h1>
    );
  return (
    <h1>
      <button
        type="button"
        className="presentation-title"
        aria-haspopup="dialog"
        title="Choose another lesson (O)"
        onClick={() => layout.setState({ libraryMode: 'course' })}
      >
        <span>{title}</span> <ChevronDown aria-hidden="true" />
      </button>
    </h1>
  );
}
