import type { ReactElement } from 'react';
import { HoldUpLine } from '../../../page/components/HoldUpLine';
import { RichText } from '../../../page/components/RichText';
import { RunCaption } from '../../../page/components/RunCaption';
import { useHasDetails, useSession, useSessionPart } from '../../../page/hooks/useSession';
import { PuzzleCaption } from '../../../page/puzzles/PuzzleCaption';
import { usePuzzle } from '../../../page/puzzles/usePuzzle';
import type { SessionState } from '../../../session/state/state';
import { isScriptCaption } from '../../../session/views/caption';
import { getCaptionBelowHoldUp } from '../../../session/views/holdUp';

/** One sentence on what just happened and why, below whatever holds up a request. Also announced to screen readers. */
export function NarrationBar(): ReactElement {
  const record = useSessionPart('record');
  const hasDetails = useHasDetails();
  const text = useSession((state) =>
    getCaptionBelowHoldUp(withoutLessonText(state), record, hasDetails),
  );
  const isScripted = useSession((state) => isScriptCaption(withoutLessonText(state), record));
  // Not announced during playback, where each event would interrupt the last, nor at the start of a
  // slide, where the lesson's caption is announced instead. The captions of Keep sending wait for their reader.
  const silent = useSession(
    ({ playing, keepsSending, lesson }) =>
      (playing && !keepsSending) || (lesson.stepping === 'beats' && lesson.isAtSlideStart),
  );
  const isLesson = useSession(
    ({ lesson }) => lesson.stepping === 'beats' && lesson.leftAtEvent === null,
  );
  const puzzle = usePuzzle();
  if (puzzle)
    return (
      <p className="narration" role="status" aria-live={silent ? 'off' : 'polite'}>
        <PuzzleCaption puzzle={puzzle} />
      </p>
    );
  return (
    <p
      className={isScripted ? 'narration caption' : 'narration'}
      role="status"
      aria-live={silent ? 'off' : 'polite'}
      title={isScripted ? undefined : text}
      data-secondary={isLesson || undefined}
    >
      <HoldUpLine />
      <span>{isScripted ? <RichText text={text} /> : <RunCaption text={text} />}</span>
    </p>
  );
}

/** A lesson's text has a place of its own, so this line goes on describing the events. */
const withoutLessonText = (state: SessionState): SessionState =>
  state.lesson.stepping === 'beats' ? { ...state, lesson: { ...state.lesson, text: null } } : state;
