import { memo, type ReactNode, useMemo } from 'react';
import { RichText } from '../../page/components/RichText';
import { SessionProvider, useSession } from '../../page/hooks/useSession';
import type { Snapshot } from '../../scenario/run';
import { SlideDiagrams } from '../presentation/SlideDiagrams';
import { useSlideDisplay } from '../presentation/useSlideDisplay';
import type { LoadedSlide } from './playlistPlayer';
import { createThumbnailSession, getSlideState } from './thumbnailSessions';
import '../presentation/presentation.css';
import './slideThumbnail.css';

interface SlideThumbnailProps {
  readonly of: LoadedSlide;
  /** Shown instead of the slide's own state during a what-if. */
  readonly snapshot?: Snapshot | null;
}

/** A slide's presentation diagram, scaled to its container. Not interactive. */
export const SlideThumbnail = memo(function SlideThumbnail({
  of: { scenario, beat: slide },
  snapshot = null,
}: SlideThumbnailProps) {
  const preferences = useSession((state) => state.preferences);
  const staticSession = useMemo(
    () => createThumbnailSession(scenario, slide, preferences, snapshot),
    [scenario, slide, preferences, snapshot],
  );
  return (
    <SessionProvider value={staticSession}>
      <ThumbnailContent />
    </SessionProvider>
  );
});

function ThumbnailContent() {
  const display = useSlideDisplay();
  const isWide = display.diagrams.join() !== 'cluster';
  return (
    <div className="still" data-wide={isWide} inert aria-hidden="true">
      <div className="still-regions">
        <SlideDiagrams {...display} />
      </div>
    </div>
  );
}

interface LessonTextScopeProps {
  readonly of: LoadedSlide;
  children(prose: (text: string) => ReactNode): ReactNode;
}

/** Provides a function that renders text with the value badges of the slide's lesson. */
export function LessonTextScope({ of: { scenario, beat: slide }, children }: LessonTextScopeProps) {
  const preferences = useSession((state) => state.preferences);
  const staticSession = useMemo(
    () => createThumbnailSession(scenario, slide, preferences),
    [scenario, slide, preferences],
  );
  return (
    <SessionProvider value={staticSession}>
      {children((text) => (
        <RichText text={text} />
      ))}
    </SessionProvider>
  );
}

export function SlideText({ of }: { readonly of: LoadedSlide }) {
  return (
    <LessonTextScope of={of}>
      {(prose) => prose(getSlideState(of.scenario, of.beat).lesson.text ?? '')}
    </LessonTextScope>
  );
}
