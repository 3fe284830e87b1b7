import { lazy, Suspense } from 'react';
import { useStore } from 'zustand';
import { useActions } from '../../page/hooks/useSession';
import type { Attempt } from '../../session/exercisePlayer';
import { ExerciseButton } from './ExerciseButton';

const ExploreAnswer = lazy(async () => ({
  default: (await import('./ExploreAnswer')).ExploreAnswer,
}));

/** Offers the model checker's answer once the student has tried. */
export function ExploreQuestion({ attempt }: { readonly attempt: Attempt }) {
  const { ui, showSolution } = useActions('exercise');
  const mode = useStore(ui, (state) => state.mode);
  if (mode === 'solution')
    return (
      <Suspense>
        <ExploreAnswer exercise={attempt.exercise} />
      </Suspense>
    );
  if (mode !== 'attempt' || !attempt.hasBegun) return null;
  return <ExerciseButton onClick={showSolution}>Is it possible? Ask Explore</ExerciseButton>;
}
