import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { FigureName } from '#engine/scenario/course/types';
import { getFigureStep } from '#engine/session/lesson/playlistPlayer';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { useDownload } from '../../../hooks/useDownload.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';

interface FigureSlideProps {
  readonly figure: FigureName | undefined;
}

const loadFigures = () => import('./Figure.tsx');

/**
 * The slide's fixed figure, if it has one, in place of a run's diagrams. Few decks have figures, so
 * they are downloaded when such a deck opens.
 */
export function FigureSlide({ figure }: FigureSlideProps): ReactNode {
  const hasFigures = useStore(useSessionPart('order'), (deck) =>
    deck?.slides.some((slide) => !isRunSlide(slide) && slide.figure),
  );
  return hasFigures && <DownloadedFigure figure={figure} />;
}

function DownloadedFigure({ figure }: FigureSlideProps): ReactNode {
  const code = useDownload(loadFigures, () => {});
  const { playlist, showFigureStep } = useSessionPart('lessonPlayer');
  const step = useStore(playlist, getFigureStep);
  if (!figure) return null;
  return (
    <main className="slide-body">
      {code && <code.Figure key={figure} name={figure} step={step} onStep={showFigureStep} />}
    </main>
  );
}
