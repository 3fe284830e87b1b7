import { ArrowRight } from 'lucide-react';
import { useStore } from 'zustand';
import {
  COURSE_LESSONS,
  findLesson,
  findNextLesson,
  type NumberedLesson,
} from '#engine/scenario/course/course';
import { isTourScenario } from '#engine/scenario/course/tour';
import { useEmbeddedIn } from '../../../hooks/useEmbeddedIn.ts';
import { useReturnToLesson } from '../../../hooks/useReturnToLesson.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { useIsLessonOver } from '../hooks/useIsLessonOver.ts';
import './presentationNext.css';

interface NextOption {
  readonly label: string;
  readonly tooltip?: string;
  go(): void;
}

/** The Next button. At the end of a lesson it offers what to do afterwards. */
export function PresentationNext() {
  const { next } = useSessionPart('lessonPlayer');
  const isInDeck = useEmbeddedIn() === 'deck';
  // When embedded in another slide deck, Next goes on to that deck's next slide.
  const isOver = useIsLessonOver() && !isInDeck;
  const options = useEndOptions();
  const [first, ...others] = options;
  // The first option reuses the Next button's element, so that it keeps focus.
  return (
    <div className="presentation-next-links" data-over={isOver}>
      <button
        type="button"
        className="presentation-button presentation-next"
        title={isOver ? first.tooltip : undefined}
        onClick={isOver ? first.go : next}
      >
        {isOver ? (
          first.label
        ) : (
          <>
            Next <ArrowRight aria-hidden="true" />
          </>
        )}
      </button>
      {isOver &&
        others.map(({ label, go }) => (
          <button key={label} type="button" className="presentation-button" onClick={go}>
            {label}
          </button>
        ))}
    </div>
  );
}

/**
 * Returns the buttons that replace *Next* at the end of a lesson. A course lesson offers the next
 * lesson, and one that was opened from another slide offers to return there. The tour offers the
 * sandbox and lesson 1. Other cases offer a restart or the list of lessons.
 */
function useEndOptions(): readonly [NextOption, ...NextOption[]] {
  const layout = useSessionPart('layout');
  const { showHome, showCheck } = useSessionPart('screens');
  const { openById, openSandbox } = useSessionPart('scenarios');
  const { goToSlide } = useSessionPart('lessonPlayer');
  const playlist = useStore(useSessionPart('order'));
  const isEmbedded = useEmbeddedIn() !== null;
  const wayBack = useReturnToLesson('link');

  const restart: NextOption = { label: 'From the beginning', go: () => goToSlide(0) };
  if (isEmbedded) return [restart];
  const all: NextOption = {
    label: 'All lessons',
    go: () => showHome('course'),
  };
  if (wayBack) return [wayBack, all];
  if (isTourScenario(playlist?.lesson)) {
    const { id } = COURSE_LESSONS[0] as NumberedLesson;
    return [
      { label: 'Open the sandbox', go: () => void openSandbox() },
      { label: 'Start lesson 1', go: () => void openById(id) },
    ];
  }
  if (!playlist)
    return [all, { label: 'Library', go: () => layout.setState({ libraryMode: 'library' }) }];
  const lesson = findLesson(playlist.lesson);
  if (!lesson) return [restart, all];
  const next = findNextLesson(lesson.id);
  if (!next) return [all, { label: 'Check your lab', go: showCheck }];
  return [{ label: 'Next lesson', tooltip: next.title, go: () => void openById(next.id) }];
}
