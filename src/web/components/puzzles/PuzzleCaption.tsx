import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { getCaption } from '#engine/session/views/caption';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import type { OpenPuzzle } from '../../services/puzzles/openPuzzle.ts';
import { isRevealed } from '../../services/puzzles/puzzleHelp.ts';
import { RichText } from '../RichText.tsx';
import { RunCaption } from '../RunCaption.tsx';

/** How Paxos coped or, at the end of a run that settles the puzzle, what that shows. It offers no remedies, since they are no moves. */
export function PuzzleCaption({ puzzle }: { readonly puzzle: OpenPuzzle }): ReactElement {
  const { beforeReplay, help } = useStore(useSessionPart('puzzleGame').store);
  const format = usePhraseFormatter();
  const caption = useSession(getCaption);
  const isAtEnd = useSession(({ eventIndex, length }) => eventIndex === length);
  // The outcome would be told before the picture shows it.
  if (beforeReplay) return <span>The run goes on from there…</span>;
  const ending = isRevealed(puzzle, help) ? puzzle.ending?.text : undefined;
  const lesson = puzzle.isSolved ? puzzle.challenge.after : ending;
  return (
    <span>
      {lesson && isAtEnd ? <RichText text={format(lesson)} /> : <RunCaption text={caption} />}
    </span>
  );
}
