import { useEffect, useMemo, useRef } from 'react';
import { createPortal } from 'react-dom';
import { RichText } from '../../../page/components/RichText';
import { useLessonDraft } from '../../../page/hooks/useLessonDraft';
import { useSession } from '../../../page/hooks/useSession';
import { resolveSlideHighlight } from '../../../session/queries/slideHighlight';
import { SlideDiagrams } from '../../../slides/SlideDiagrams';
import { getSlideDiagrams } from '../../../slides/slideLayout';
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
  const { lesson, slide } = useLessonDraft();
  const snapshot = useSession((state) => state.snapshot);
  const scenario = useSession((state) => state.scenario);
  const focus = useSession((state) => state.focus);
  const slideHighlight = useMemo(
    () => resolveSlideHighlight(snapshot, slide.point ?? null),
    [snapshot, slide.point],
  );
  const current = lesson.findLast(({ eventIndex }) => eventIndex <= slide.eventIndex);
  const diagrams =
    what === 'Presentation'
      ? getSlideDiagrams(slide.show ?? current?.show, lesson, scenario)
      : (['cluster'] as const);
  const seq = slideHighlight?.seq ?? focus;
  const caption = slide.text || current?.text;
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
          <RichText text={caption} />
        </p>
      )}
      <div className="slide-body">
        <SlideDiagrams diagrams={diagrams} spotlight={slideHighlight} seq={seq} />
      </div>
    </div>,
    document.body,
  );
}
