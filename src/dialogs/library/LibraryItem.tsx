import { formatScenarioLength } from '../../page/course/catalogueSections';
import { type CourseProgress, getLessonProgress } from '../../page/course/courseProgress';
import type { CatalogueEntry } from '../../page/scenarios/loadScenario';
import { findLesson } from '../../scenario/course/course';

interface LibraryItemProps {
  readonly id: string;
  readonly entry: CatalogueEntry;
  readonly progress: CourseProgress;
  readonly isActive: boolean;
  onChoose(): void;
}

const NO_PROGRESS = { started: false, finished: false, solved: false };

export function LibraryItem({ id, entry, progress, isActive, onChoose }: LibraryItemProps) {
  const lesson = findLesson(entry.id);
  const { started, finished, solved } = lesson ? getLessonProgress(lesson, progress) : NO_PROGRESS;
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: focus stays in the search field, which handles Enter
    <div
      id={id}
      className="library-entry"
      role="option"
      tabIndex={-1}
      aria-selected={isActive}
      onClick={onChoose}
    >
      <b>{entry.title}</b>
      <span className="library-summary">{entry.says}</span>
      <span className="library-length">
        {finished ? <b>✓ Finished</b> : started ? 'Started' : formatScenarioLength(entry)}
        {solved && <b>✓ Exercise solved</b>}
      </span>
    </div>
  );
}
