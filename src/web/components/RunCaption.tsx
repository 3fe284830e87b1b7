import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { countRequests } from '#engine/history/traceQueries';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { useSession } from '../hooks/useSession';
import { ValueText } from './ValueText';

/** A caption names at most the values of the latest few requests. */
const RECENT_REQUESTS = 5;

/** A sentence about the current run, in which the values that the user has sent are chips. */
export function RunCaption({ text }: { readonly text: string }): ReactElement {
  const requests = useSession(
    useShallow(({ trace, eventIndex }) => {
      const count = countRequests(trace, eventIndex);
      return trace.requests.slice(Math.max(0, count - RECENT_REQUESTS), count);
    }),
  );
  const proposed = useSession(
    ({ snapshot, getCurrentSlot }) => getSlotFacts(snapshot.facts, getCurrentSlot()).proposed,
  );
  return <ValueText text={text} values={[...requests.map(({ value }) => value), ...proposed]} />;
}
