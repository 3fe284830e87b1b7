import { ListOrdered, Presentation, Printer } from 'lucide-react';
import { type KeyboardEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { startsNewRun } from '#engine/session/lesson/playlistSlides';
import { Dialog } from '../../../design-system/Dialog';
import { useSession, useSessionPart } from '../../../hooks/useSession';
import {
  formatPresentationTooltip,
  type PresentationContext,
} from '../../../services/commands/presentationCommands';
import { estimatePlaylistMinutes, LENGTH_METHOD } from '../../../services/course/courseLength';
import { PlaylistEditor } from './PlaylistEditor';
import { SlideText, SlideThumbnail } from './SlideThumbnail';
import { getQuestionsAfterSlide } from './slideExtras';
import './slideOverview.css';

interface SlideOverviewProps {
  readonly playlist: LoadedPlaylist;
  readonly presentation: PresentationContext;
  onClose(): void;
}

/** Thumbnails for jumping to a slide, and the entry to the playlist editor. */
export function SlideOverview({ playlist, presentation, onClose }: SlideOverviewProps) {
  const [isArranging, setArranging] = useState(false);
  const { title, slides } = playlist;
  const draft = useStore(useSessionPart('drafts').store, ({ all, openId }) =>
    all.find(({ id }) => id === openId),
  );
  return (
    <Dialog title={title} className="overview" onClose={onClose}>
      <div className="overview-actions">
        <span className="overview-length">
          {slides.length} {slides.length === 1 ? 'slide' : 'slides'}, about{' '}
          <span title={LENGTH_METHOD}>{estimatePlaylistMinutes(slides)} min</span>
          {draft?.isSaved && ' · Saved in this browser'}
        </span>
        <button
          type="button"
          className="button"
          aria-pressed={isArranging}
          onClick={() => setArranging(!isArranging)}
        >
          <ListOrdered aria-hidden="true" /> Arrange
        </button>
        <button
          type="button"
          className="button"
          title={formatPresentationTooltip('hand-out')}
          onClick={() => presentation.ui.setState({ sheet: 'hand-out' })}
        >
          <Printer aria-hidden="true" /> Handout
        </button>
        <button
          type="button"
          className="button"
          title={formatPresentationTooltip('speaker')}
          onClick={presentation.openSpeakerWindow}
        >
          <Presentation aria-hidden="true" /> Speaker window
        </button>
      </div>
      {isArranging ? (
        <PlaylistEditor playlist={playlist} />
      ) : (
        <SlideGrid playlist={playlist} onClose={onClose} />
      )}
    </Dialog>
  );
}

function SlideGrid({ playlist, onClose }: Pick<SlideOverviewProps, 'playlist' | 'onClose'>) {
  const { goToSlide } = useSessionPart('lessonPlayer');
  const order = useSessionPart('order');
  const currentIndex = useSession(({ lesson }) => order.getState()?.at ?? lesson.slide);
  const list = useRef<HTMLOListElement>(null);
  const { slides } = playlist;

  /** Arrow keys move through the grid in both directions. */
  function onKeyDown(event: KeyboardEvent): void {
    const all = [...(list.current?.querySelectorAll('button') ?? [])];
    const at = all.indexOf(event.target as HTMLButtonElement);
    const columnCount = all.filter(({ offsetTop }) => offsetTop === all[0]?.offsetTop).length;
    const steps: Readonly<Record<string, number>> = {
      ArrowRight: 1,
      ArrowLeft: -1,
      ArrowDown: columnCount,
      ArrowUp: -columnCount,
    };
    const step = steps[event.key];
    if (step === undefined || at < 0) return;
    event.preventDefault();
    all[at + step]?.focus();
  }

  return (
    <ol ref={list} className="overview-slides" aria-label="Slides" onKeyDown={onKeyDown}>
      {slides.map((slide, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a slide may appear twice, so only its index identifies it
        <li key={at}>
          <button
            type="button"
            className="overview-slide"
            aria-current={at === currentIndex ? 'step' : undefined}
            data-focus={at === currentIndex || undefined}
            onClick={() => {
              onClose();
              goToSlide(at);
            }}
          >
            <SlideThumbnail of={slide} isLazy />
            <span className="overview-caption">
              <b className="overview-number">{at + 1}</b>
              <span>
                <SlideText of={slide} isNewRun={startsNewRun(slides, at)} />
              </span>
            </span>
            {getQuestionsAfterSlide(playlist, at).length > 0 && (
              <span className="overview-question-mark" title="A question follows">
                ?
              </span>
            )}
          </button>
        </li>
      ))}
    </ol>
  );
}
