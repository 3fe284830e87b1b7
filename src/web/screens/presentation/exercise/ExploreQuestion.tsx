import { useStore } from 'zustand';
import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { ExerciseButton } from './ExerciseButton.tsx';
import { ExploreAnswer } from './ExploreAnswer.tsx';

/**
 * A button that asks the model checker whether an exercise's goal is reachable, and then its
 * answer. The button appears only after the student has made a move.
 */
export function ExploreQuestion({ attempt }: { readonly attempt: Attempt }) {
  const { ui, showSolution } = useSessionPart('exercise');
  const mode = useStore(ui, (state) => state.mode);
  if (mode === 'solution') return <ExploreAnswer exercise={attempt.exercise} />;
  if (mode !== 'attempt' || !attempt.hasBegun) return null;
  return <ExerciseButton onClick={showSolution}>Is it possible? Ask Explore</ExerciseButton>;
}
