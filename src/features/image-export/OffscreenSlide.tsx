import { useEffect, useMemo, useRef } from 'react';
import { createPortal } from 'react-dom';
import { RichText } from '../../page/components/RichText';
import { useLessonDraft } from '../../page/hooks/useLessonDraft';
import { useSession } from '../../page/hooks/useSession';
import { resolveSlideHighlight } from '../../session/selectors/slideHighlight';
import { lessonShowsLog } from '../../session/slides';
import { PresentationCluster } from '../presentation/PresentationCluster';
import { PresentationLog } from '../presentation/PresentationLog';

interface OffscreenSlideProps {
  /** Everything the lesson shows, or only the servers and messages. */
  readonly what: 'Stage' | 'Cluster';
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
  const { lesson, beat: slide } = useLessonDraft();
  const snapshot = useSession((state) => state.snapshot);
  const scenario = useSession((state) => state.scenario);
  const focus = useSession((state) => state.focus);
  const spotlight = useMemo(
    () => resolveSlideHighlight(snapshot, slide.point ?? null),
    [snapshot, slide.point],
  );
  const hasLog = what === 'Stage' && lessonShowsLog(lesson, scenario);
  const seq = spotlight?.seq ?? focus;
  const caption =
    slide.text || lesson.findLast(({ eventIndex }) => eventIndex <= slide.eventIndex)?.text;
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
    <div ref={sheet} className="stage picture-sheet" data-log={hasLog} aria-hidden="true">
      {hasCaption && caption && (
        <p className="st-caption">
          <RichText text={caption} />
        </p>
      )}
      <div className="st-regions">
        <PresentationCluster shape={hasLog ? 'half' : 'wide'} spotlight={spotlight} seq={seq} />
        {hasLog && <PresentationLog seq={seq} spotlight={spotlight} />}
      </div>
    </div>,
    document.body,
  );
}
