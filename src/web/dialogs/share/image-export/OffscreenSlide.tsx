import { type ReactElement, useEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { isByHand, isPresentedAsOwn } from '#engine/session/state/byHand';
import { RichText } from '../../../components/RichText.tsx';
import { useLessonDraft } from '../../../hooks/useLessonDraft.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import { RunHeading, RunPicture, SheetHeading } from '../../../slides/RunSlide.tsx';
import { Sheet, waitUntilDrawn } from '../../../slides/Sheet.tsx';
import { SlideFigure } from '../../../slides/SlideFigure.tsx';
import { useDraftDisplay } from '../../../slides/useDraftDisplay.ts';
import { useSlideDisplay } from '../../../slides/useSlideDisplay.ts';

export interface OffscreenSlideProps {
  /**
   * What to render: everything that *Present* shows, or only the cluster diagram with its servers
   * and messages.
   */
  readonly what: 'Presentation' | 'Cluster';
  readonly hasCaption: boolean;
  /**
   * Called when the slide is ready to capture. The element stays valid while this component is
   * mounted.
   */
  onReady(sheet: Element): void;
}

/**
 * Renders the current moment of the run as a fixed-size slide off screen, so that it can be
 * exported as an image.
 */
export function OffscreenSlide({ what, hasCaption, onReady }: OffscreenSlideProps): ReactElement {
  const host = useRef<HTMLDivElement>(null);
  const draft = useLessonDraft();
  const { lesson, slide, hasEdits } = draft;
  // Without edits, use the script's display: the draft knows only the slides reached so far, but
  // later ones also affect a diagram.
  const edited = useDraftDisplay(draft).display;
  const scripted = useSlideDisplay();
  const display = hasEdits ? edited : scripted;
  const scriptedText = useSession((state) => state.lesson.text);
  const current = lesson.findLast(({ eventIndex }) => eventIndex <= slide.eventIndex);
  const text = hasEdits ? slide.text || current?.text : scriptedText;
  const hasPlaylist = useStore(useSessionPart('order')) !== null;
  const isOwn = useSession(isPresentedAsOwn) && !hasPlaylist && !hasEdits;
  const hasCards = useSession(isByHand);
  const isWhole = what === 'Presentation';
  const options = isWhole ? display.options : { ...display.options, ...ONLY_CLUSTER };

  const onReadyRef = useRef(onReady);
  useEffect(() => {
    const sheet = host.current?.firstElementChild;
    let isMounted = true;
    if (sheet) void waitUntilDrawn(sheet).then(() => isMounted && onReadyRef.current(sheet));
    return () => {
      isMounted = false;
    };
  }, []);

  const lessonCaption = text && (
    <p className="presentation-caption">
      <RichText text={text} />
    </p>
  );
  const caption = isOwn ? <RunHeading /> : lessonCaption;
  return createPortal(
    <div ref={host} className="offscreen-sheet" inert aria-hidden="true">
      <Sheet>
        {hasCaption && caption && <SheetHeading>{caption}</SheetHeading>}
        {isOwn && (isWhole || hasCards) ? (
          <RunPicture isCluster={!isWhole} />
        ) : (
          <div className="slide-body">
            <SlideFigure {...display} options={options} />
          </div>
        )}
      </Sheet>
    </div>,
    document.body,
  );
}

const ONLY_CLUSTER = { diagrams: ['cluster'], hasRoomForMachines: false } as const;
