import { useMemo, useState } from 'react';
import { createCounterReader, type RunCounters } from '#engine/narration/facts/counters';
import { useSession } from '../../hooks/useSession.ts';

/** The run's costs up to the cursor. */
export function useRunCounters(): RunCounters {
  const [counting] = useState(createCounterReader);
  const trace = useSession((state) => state.trace);
  const facts = useSession(({ snapshot }) => snapshot.facts);
  const eventIndex = useSession((state) => state.eventIndex);
  return useMemo(() => counting.at(trace, facts, eventIndex), [counting, trace, facts, eventIndex]);
}
