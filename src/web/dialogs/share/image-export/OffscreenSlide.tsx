import { useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { isOwnRun } from '#engine/scenario/runKinds';
import { getCaption, isScriptCaption } from '#engine/session/views/caption';
import { RichText } from '../../../components/RichText';
import { RunCaption } from '../../../components/RunCaption';
import { useLessonDraft } from '../../../hooks/useLessonDraft';
import { useSession, useSessionPart } from '../../../hooks/useSession';
import { BareTimelineAndLog } from '../../../panels/timeline/TimelineAndLogPanel';
import { SlideFigure } from '../../../slides/SlideFigure';
import { useDraftDisplay } from '../../../slides/useDraftDisplay';
import { useSlideDisplay } from '../../../slides/useSlideDisplay';
import '../../../slides/presentation.css';

export interface OffscreenSlideProps {
  /** Everything the lesson shows, or only the servers and messages. */
  readonly what: 'Presentation' | 'Cluster';
  readonly hasCaption: boolean;
  /**
   * Called when the slide is ready to capture. The element stays valid while this component is
   * mounted.
   */
  onReady(sheet: HTMLElement): void;
}

/** Renders the current snapshot off screen as a presentation slide, for image export. */
export function OffscreenSlide({ what, hasCaption, onReady }: OffscreenSlideProps) {
  const sheet = useRef<HTMLDivElement>(null);
  const draft = useLessonDraft();
  const { lesson, slide } = draft;
  // The draft knows only the slides that have been reached, and later ones also shape a diagram.
  const [edited, scripted] = [useDraftDisplay(draft).display, useSlideDisplay()];
  const display = draft.hasEdits ? edited : scripted;
  const text = useSession((state) => state.lesson.text);
  const current = lesson.findLast(({ eventIndex }) => eventIndex <= slide.eventIndex);
  const diagrams = what === 'Presentation' ? display.options.diagrams : (['cluster'] as const);
  const hasRoomForMachines = what === 'Presentation' && display.options.hasRoomForMachines;
  const record = useSessionPart('record');
  const hasPlaylist = useStore(useSessionPart('order')) !== null;
  // The user's own run is presented in the sandbox's picture, with the sandbox's caption.
  const isOwn = useSession(({ scenario }) => isOwnRun(scenario)) && !hasPlaylist && !draft.hasEdits;
  const isClusterChosen = useSession(({ picture }) => picture === 'cluster');
  const showsTimeline = isOwn && what === 'Presentation' && !isClusterChosen;
  const runCaption = useSession((state) =>
    isOwn && !isScriptCaption(state, record) ? getCaption(state, record) : null,
  );
  const caption = runCaption ?? (draft.hasEdits ? slide.text || current?.text : text);
  const onReadyRef = useRef(onReady);
  useEffect(() => {
    let isMounted = true;
    void document.fonts.ready.then(
      () => isMounted && sheet.current && onReadyRef.current(sheet.current),
    );
    return () => {
      isMounted = false;
    };
  }, []);
  return createPortal(
    <div
      ref={sheet}
      className="presentation image-export-slide"
      data-log={diagrams.includes('log')}
      aria-hidden="true"
    >
      {hasCaption && caption && (
        <p className="presentation-caption">
          {runCaption ? <RunCaption text={caption} /> : <RichText text={caption} />}
        </p>
      )}
      <div className="slide-body" data-own-run={showsTimeline}>
        {showsTimeline ? (
          <BareTimelineAndLog isStacked={false} isExport />
        ) : (
          <SlideFigure
            {...display}
            options={{ ...display.options, diagrams, hasRoomForMachines }}
          />
        )}
      </div>
    </div>,
    document.body,
  );
}
