import { Maximize2 } from 'lucide-react';
import type { ReactNode } from 'react';
import { HeaderTools } from '../../../components/HeaderTools.tsx';
import { BREAKPOINTS } from '../../../design-system/breakpoints.ts';
import { useMediaQuery } from '../../../design-system/useMediaQuery.ts';
import type { PresentationContext } from '../../../services/commands/presentationCommands.ts';
import { PresentationTools } from '../controls/PresentationTools.tsx';
import { useSlideMode } from '../hooks/slideMode.ts';

interface LessonHeaderToolsProps {
  readonly presentation: PresentationContext;
}

/**
 * A lesson's tools in the page header. Pressing *Large slides* moves the other tools to the bar
 * below the slide. That button therefore comes last, so that it stays under the pointer.
 */
export function LessonHeaderTools({ presentation }: LessonHeaderToolsProps): ReactNode {
  const { layout, hasReader, toggleLargeSlides } = useSlideMode();
  // In a smaller window it would enlarge nothing, so only the Present menu has it.
  const hasRoom = useMediaQuery(BREAKPOINTS.reading);
  if (!hasRoom || !toggleLargeSlides) return null;
  return (
    <HeaderTools>
      <div className="lesson-header-tools">
        {layout === 'reading' && <PresentationTools presentation={presentation} />}
        <button
          type="button"
          className="button button-plain"
          title="For a lecture: no outline, no notes, and answers only after Next"
          aria-pressed={!hasReader}
          onClick={toggleLargeSlides}
        >
          <Maximize2 size={16} aria-hidden="true" /> Large slides
        </button>
      </div>
    </HeaderTools>
  );
}
