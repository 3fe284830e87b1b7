import { ArrowRight } from 'lucide-react';
import { useStore } from 'zustand';
import { useActions, useSession } from '../../page/hooks/useSession';
import { INTRODUCTION_LESSON_ID, TRY_IT_SCENARIO_ID } from '../../page/initialView';
import type { LibraryMode } from '../../page/layout';
import { findNextLesson } from '../library/catalogueSections';
import { useIsLessonOver } from './useIsLessonOver';
import './presentationNext.css';

interface NextOption {
  readonly label: string;
  readonly kind?: string;
  go(): void;
}

/** The Next button. At the end of a lesson it offers what to do afterwards. */
export function PresentationNext() {
  const { next } = useActions('lessonPlayer');
  const isOver = useIsLessonOver();
  const options = useEndOptions();
  const [first, ...others] = options;
  // The first option reuses the Next button's element, so that it keeps focus.
  return (
    <div className="st-ways" data-over={isOver}>
      <button type="button" className="st-button st-next" onClick={isOver ? first.go : next}>
        {isOver ? (
          <>
            {first.kind && <small>{first.kind} </small>}
            <span>{first.label}</span>
          </>
        ) : (
          <>
            Next <ArrowRight aria-hidden="true" />
          </>
        )}
      </button>
      {isOver &&
        others.map(({ label, go }) => (
          <button key={label} type="button" className="st-button" onClick={go}>
            {label}
          </button>
        ))}
    </div>
  );
}

/**
 * Three options after the introduction, the next lesson after any other lesson, and a restart after
 * a playlist.
 */
function useEndOptions(): readonly [NextOption, ...NextOption[]] {
  const layout = useActions('layout');
  const { catalogue, openById, openInView } = useActions('scenarios');
  const id = useSession((state) => state.scenarioId);
  const { goToSlide } = useActions('lessonPlayer');
  const hasPlaylist = useStore(useActions('order')) !== null;
  const choose = (choosing: LibraryMode) => layout.setState({ libraryMode: choosing });

  const all: NextOption = { label: 'All lessons', go: () => choose('all') };
  if (hasPlaylist) return [{ label: 'From the beginning', go: () => goToSlide(0) }, all];
  if (id === INTRODUCTION_LESSON_ID)
    return [
      { label: 'Lessons', go: () => choose('all') },
      { label: 'Try it yourself', go: () => void openInView(TRY_IT_SCENARIO_ID, 'sandbox') },
      { label: 'Your own lab', go: () => choose('own') },
    ];
  const next = findNextLesson(catalogue, id);
  if (!next) return [all];
  return [{ kind: 'Next lesson', label: next.title, go: () => void openById(next.id) }, all];
}
