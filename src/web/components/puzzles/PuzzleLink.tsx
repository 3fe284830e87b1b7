import type { ComponentProps, ReactElement } from 'react';
import type { Puzzle } from '#engine/scenario/course/puzzles';
import { onPlainClick } from '../../design-system/onPlainClick.ts';
import { useSessionPart } from '../../hooks/useSession.ts';
import { useSolvedPuzzles } from '../../hooks/useSolvedPuzzles.ts';
import { findFirstUnsolvedPuzzle } from '../../services/puzzles/solvedPuzzles.ts';
import { createHash } from '../../services/url/urlOptions.ts';

interface PuzzleLinkProps extends ComponentProps<'a'> {
  /** The puzzle to open. It defaults to the first unsolved puzzle. */
  readonly puzzle?: Puzzle;
}

export function PuzzleLink({ puzzle, ...link }: PuzzleLinkProps): ReactElement {
  const { openInView } = useSessionPart('scenarios');
  const solved = useSolvedPuzzles();
  const { id } = puzzle ?? findFirstUnsolvedPuzzle(solved);
  return (
    <a
      {...link}
      href={createHash('sandbox', [`scenario=${id}`])}
      onClick={onPlainClick(() => void openInView(id, 'sandbox'))}
    />
  );
}
