import { useMemo } from 'react';
import { findNextStop } from '#engine/narration/stops/stops';
import { isBeTheNetwork } from '#engine/scenario/runKinds';
import { usePageSession, useSession } from './useSession.ts';

/**
 * Whether the run has reached the last point at which *Next phase* pauses, so that there is no next
 * phase.
 */
export function useIsRunOver(): boolean {
  const { record, store } = usePageSession();
  // Only the end of a run can be its last stop. Looking ahead is too slow for every single step.
  const end = useSession((state) => {
    const { playing, eventIndex, length, captionTopic, lesson, snapshot, scenario } = state;
    const isStep = captionTopic === 'event' && eventIndex > 0 && !isBeTheNetwork(scenario);
    const isAtEnd = !playing && eventIndex === length && lesson.stepping === 'events';
    return isAtEnd && !isStep ? snapshot : null;
  });
  const keepsSending = useSession((state) => state.keepsSending);
  return useMemo(
    () =>
      !keepsSending && end !== null && findNextStop({ ...record, ...store.getState() }) === null,
    [keepsSending, end, record, store],
  );
}
