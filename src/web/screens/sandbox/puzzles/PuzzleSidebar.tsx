import { Check } from 'lucide-react';
import type { ReactElement } from 'react';
import { PUZZLES_TITLE } from '#engine/scenario/course/puzzles';
import { PuzzleLink } from '../../../components/puzzles/PuzzleLink.tsx';
import { TextWithValues } from '../../../design-system/TextWithValues.tsx';
import { usePuzzleList } from '../../../hooks/usePuzzleList.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';
import './puzzleSidebar.css';

/**
 * Scrolls the open puzzle's list item into view. In a short window the list scrolls, and the item
 * could otherwise be hidden.
 */
const reveal = (item: HTMLElement | null): void => void item?.scrollIntoView({ block: 'nearest' });

/**
 * The sidebar that lists the puzzles. It replaces the sandbox's controls while a puzzle is open.
 */
export function PuzzleSidebar({ openId }: { readonly openId: string | null }): ReactElement {
  const { showSandbox } = useSessionPart('screens');
  const puzzles = usePuzzleList();
  return (
    <aside className="sidebar frame unscaled puzzle-sidebar" aria-label={PUZZLES_TITLE}>
      <h2>{PUZZLES_TITLE}</h2>
      <ol aria-label="Puzzles">
        {puzzles.map((puzzle, index) => (
          <li key={puzzle.id} ref={puzzle.id === openId ? reveal : undefined}>
            {puzzle.group !== puzzles[index - 1]?.group && (
              <p className="sidebar-title">{puzzle.group}</p>
            )}
            <PuzzleLink
              puzzle={puzzle}
              aria-current={puzzle.id === openId ? 'step' : undefined}
              aria-description={puzzle.isSolved ? 'Solved' : undefined}
            >
              <b aria-hidden="true" data-solved={puzzle.isSolved}>
                {puzzle.isSolved ? <Check size="1em" strokeWidth={3} /> : puzzle.number}
              </b>
              <TextWithValues text={puzzle.title} values={puzzle.titleValues} />
            </PuzzleLink>
          </li>
        ))}
      </ol>
      <button type="button" className="button" onClick={() => void showSandbox()}>
        Back to the sandbox
      </button>
    </aside>
  );
}
