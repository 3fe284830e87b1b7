import type { ReactElement } from 'react';
import { getCaption } from '#engine/session/views/caption';
import { RichText } from '../components/RichText';
import { RunCaption } from '../components/RunCaption';
import { useSession, useSessionPart } from '../hooks/useSession';
import { usePhraseFormatter } from '../hooks/useVocabulary';
import type { OpenPuzzle } from './openPuzzle';
import { useEnding } from './useEnding';

/** How Paxos coped or, at the end of a run that settles the puzzle, what that shows. It offers no remedies, since they are no moves. */
export function PuzzleCaption({ puzzle }: { readonly puzzle: OpenPuzzle }): ReactElement {
  const record = useSessionPart('record');
  const format = usePhraseFormatter();
  const caption = useSession((state) => getCaption(state, record));
  const isAtEnd = useSession(({ eventIndex, length }) => eventIndex === length);
  const ending = useEnding(puzzle);
  const lesson = puzzle.isSolved ? puzzle.challenge.after : ending?.text;
  return (
    <span>
      {lesson && isAtEnd ? <RichText text={format(lesson)} /> : <RunCaption text={caption} />}
    </span>
  );
}
