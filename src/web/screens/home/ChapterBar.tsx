import type { CSSProperties, ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { useSession } from '../../hooks/useSession.ts';
import { CHAPTERS, findFilmPosition } from './chapters.ts';

interface ChapterBarProps {
  onChoose(chapter: number): void;
}

/**
 * The list of chapters in the home page's demo run. Each chapter has a progress bar, and clicking
 * it plays the demo from there.
 */
export function ChapterBar({ onChoose }: ChapterBarProps): ReactElement {
  const { chapter: current, progress } = useSession(useShallow(findFilmPosition));

  function getPlayedShare(chapter: number): number {
    if (current === null || chapter > current) return 0;
    return chapter === current ? progress : 1;
  }

  return (
    <ol className="chapters" aria-label="Chapters">
      {CHAPTERS.map(({ title }, chapter) => (
        <li key={title}>
          <button
            type="button"
            aria-current={chapter === current ? 'step' : undefined}
            style={{ '--played': getPlayedShare(chapter) } as CSSProperties}
            onClick={() => onChoose(chapter)}
          >
            {title}
          </button>
        </li>
      ))}
    </ol>
  );
}
