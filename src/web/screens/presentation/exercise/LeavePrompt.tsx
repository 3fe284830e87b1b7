import { useStore } from 'zustand';
import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { hasFollowingSlide } from '#engine/session/lesson/playlistPlayer';
import { useEmbeddedIn } from '../../../hooks/useEmbeddedIn.ts';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { ExerciseButton } from './ExerciseButton.tsx';

/**
 * Asks whether to skip an unsolved exercise, after the user has pressed *Next* once. Its buttons
 * name the keys that a presentation clicker sends.
 */
export function LeavePrompt({ attempt: { hasBegun, exercise } }: { readonly attempt: Attempt }) {
  const { ui, showSolution } = useSessionPart('exercise');
  const { next } = useSessionPart('lessonPlayer');
  const isInDeck = useEmbeddedIn() === 'deck';
  const canSkip = useStore(useSessionPart('order'), hasFollowingSlide) || isInDeck;
  const { solution, explore } = exercise.challenge;
  return (
    <div className="exercise-prompt" data-announce>
      <h3>{canSkip ? 'Skip this exercise?' : 'This is the last slide.'}</h3>
      {canSkip && <ExerciseButton onClick={next}>Skip it (Page Down)</ExerciseButton>}
      {(solution || explore) && (
        <ExerciseButton onClick={showSolution}>
          {explore ? 'Ask Explore' : 'Play the solution'}
          {!hasBegun && ' (Page Up)'}
        </ExerciseButton>
      )}
      <ExerciseButton onClick={() => ui.setState({ mode: 'attempt' })}>
        Keep trying (Esc)
      </ExerciseButton>
    </div>
  );
}
