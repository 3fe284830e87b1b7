import { useMemo } from 'react';
import { getVocabulary } from '#engine/session/state/vocabulary';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';

/**
 * Returns the data from which the timeline is built: the run's current branch, up to the playback
 * position.
 */
export function useTimelineSource(): TimelineSource {
  const records = useSessionPart('record');
  const scenario = useSession((state) => state.scenario);
  const trace = useSession((state) => state.trace);
  const eventIndex = useSession((state) => state.eventIndex);
  const snapshot = useSession((state) => state.snapshot);
  const vocabulary = useSession(getVocabulary);
  return useMemo(
    () => ({ records, scenario, trace, eventIndex, snapshot, vocabulary }),
    [records, scenario, trace, eventIndex, snapshot, vocabulary],
  );
}
