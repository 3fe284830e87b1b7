import type { ReactElement } from 'react';
import { useStore } from 'zustand';
import { getCaption } from '#engine/session/views/caption';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { usePhraseFormatter } from '../../hooks/useVocabulary.ts';
import type { OpenPuzzle } from '../../services/puzzles/openPuzzle.ts';
import { isRevealed } from '../../services/puzzles/puzzleHelp.ts';
import { RichText } from '../RichText.tsx';
import { RunCaption } from '../RunCaption.tsx';

/**
 * The caption shown during a puzzle. It normally describes how Paxos coped with the player's
 * faults. Once the puzzle is solved or its answer is revealed, the caption at the end of the run
 * explains what the run shows. Unlike the sandbox's caption, it offers no buttons that fix a stuck
 * request, because those are not moves in a puzzle.
 */
export function PuzzleCaption({ puzzle }: { readonly puzzle: OpenPuzzle }): ReactElement {
  const { beforeReplay, help } = useStore(useSessionPart('puzzleGame').store);
  const format = usePhraseFormatter();
  const caption = useSession(getCaption);
  const isAtEnd = useSession(({ eventIndex, length }) => eventIndex === length);
  // The usual caption would give away the outcome before the diagram shows it.
  if (beforeReplay) return <span>The run goes on from there…</span>;
  const ending = isRevealed(puzzle, help) ? puzzle.ending?.text : undefined;
  const lesson = puzzle.isSolved ? puzzle.challenge.after : ending;
  return (
    <span>
      {lesson && isAtEnd ? <RichText text={format(lesson)} /> : <RunCaption text={caption} />}
    </span>
  );
}
