import type { ComponentProps, ReactElement } from 'react';
import type { Puzzle } from '#engine/scenario/course/puzzles';
import { onPlainClick } from '../../design-system/onPlainClick';
import { useSessionPart } from '../../hooks/useSession';
import { useSolvedPuzzles } from '../../hooks/useSolvedPuzzles';
import { findFirstUnsolvedPuzzle } from '../../services/puzzles/solvedPuzzles';
import { createHash } from '../../services/url/urlOptions';

interface PuzzleLinkProps extends ComponentProps<'a'> {
  /** By default, the first unsolved one. */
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
