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
 * Shows a slide's prepared figure, if it has one, instead of the diagrams of a run. Few decks have
 * figures, so their code is downloaded only when such a deck opens.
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
