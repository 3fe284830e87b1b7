import { useMemo, useState } from 'react';
import { createCounterReader, type RunCounters } from '#engine/narration/facts/counters';
import { useSession } from '../../hooks/useSession.ts';

/** Returns the costs of the run up to the cursor, such as the number of messages and of ballots. */
export function useRunCounters(): RunCounters {
  const [counting] = useState(createCounterReader);
  const trace = useSession((state) => state.trace);
  const facts = useSession(({ snapshot }) => snapshot.facts);
  const eventIndex = useSession((state) => state.eventIndex);
  return useMemo(() => counting.at(trace, facts, eventIndex), [counting, trace, facts, eventIndex]);
}
