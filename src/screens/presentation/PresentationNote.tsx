import type { ReactNode } from 'react';
import { useAttempt } from '../../page/hooks/useAttempt';
import { useDeckSlide } from '../../page/hooks/useDeckSlide';
import type { SlideOptions } from '../../session/lesson/slideOptions';
import { NewRunMark } from '../../slides/SlideMarks';
import { useMediaQuery } from '../../ui/useMediaQuery';

/** In the bar: that a new run begins here, or else how to start a what-if. */
export function PresentationNote({ options }: { readonly options: SlideOptions }): ReactNode {
  const { textSlide, isNewRun, isPending } = useDeckSlide();
  const isExercise = useAttempt() !== null;
  const isTouch = useMediaQuery('(hover: none)');
  const hasRun = !textSlide && !isPending;
  return (
    <div className="presentation-note">
      <div aria-live="polite">
        {hasRun && isNewRun && <NewRunMark showsBug={options.showsBug} />}
      </div>
      {hasRun && !isNewRun && !isExercise && options.diagrams.join() !== 'votes' && (
        <aside className="presentation-hint" aria-label="What if">
          {isTouch ? 'Tap' : 'Click'} {getWhatIfHint(options)}
        </aside>
      )}
    </div>
  );
}

function getWhatIfHint({ diagrams, picture }: SlideOptions): string {
  // A line breaks after the comma.
  if (diagrams.includes('cluster')) return 'a message to drop it, a\u00a0server to crash it';
  if (!diagrams.includes('timeline') || picture === 'instances')
    return 'a server’s name to crash it';
  return `${picture === 'ballots' ? 'a mark' : 'an arrow'} to drop it, a\u00a0name to crash it`;
}
