import { useDeferredValue, useMemo } from 'react';
import { type DeadEnd, findDeadEnd } from '#engine/scenario/exercise/findDeadEnd';
import type { Snapshot } from '#engine/scenario/run';
import type { Attempt } from '#engine/session/lesson/exercisePlayer';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { usePageSession } from '../../../hooks/useSession.ts';

/**
 * Returns why the student's attempt can no longer reach the exercise's goal, or null if no such
 * reason is found. The search can take a moment, so it is deferred until the latest click has been
 * rendered.
 */
export function useDeadEnd(current: Attempt): DeadEnd | null {
  const { store, record } = usePageSession();
  const attempt = useDeferredValue(current);
  return useMemo(() => {
    const { exercise, hasBegun, hasReachedGoal, forbidden } = attempt;
    const { scenario, eventIndex } = store.getState();
    if (!hasBegun || hasReachedGoal || forbidden !== null) return null;
    if (scenario !== exercise.run.scenario || eventIndex < exercise.setup.length) return null;
    return findDeadEnd(
      exercise,
      eventIndex - exercise.setup.length,
      (count) => record.snapshotAt(exercise.setup.length + count) as Snapshot,
      getProtocolLabels(exercise.start.protocol).position,
    );
  }, [attempt, store, record]);
}
