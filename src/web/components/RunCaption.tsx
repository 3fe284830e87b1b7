import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { countRequests } from '#engine/history/traceQueries';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { findValueMentions } from '#engine/session/views/valueMentions';
import type { Value } from '#protocols/shared/value';
import { TextWithValues } from '../design-system/TextWithValues.tsx';
import { useSession } from '../hooks/useSession.ts';
import { ValueText } from './ValueText.tsx';

/** A caption names at most the values of the latest few requests. */
const RECENT_REQUESTS = 5;

/** A sentence about the current run, in which the values that the user has sent are chips. */
export function RunCaption({ text }: { readonly text: string }): ReactElement {
  return <ValueText text={text} values={useRecentValues()} />;
}

/** A sentence about the current run without chips, whose values are kept from a browser's translator. */
export function RunText({ text }: { readonly text: string }): ReactElement {
  const scenario = useSession((state) => state.scenario);
  const mentions = findValueMentions(scenario, text, useRecentValues());
  return (
    <TextWithValues text={text} values={mentions.map(({ start, end }) => text.slice(start, end))} />
  );
}

/** The values of the latest requests, and those proposed in the current slot. */
function useRecentValues(): readonly Value[] {
  const requests = useSession(
    useShallow(({ trace, eventIndex }) => {
      const count = countRequests(trace, eventIndex);
      return trace.requests.slice(Math.max(0, count - RECENT_REQUESTS), count);
    }),
  );
  const proposed = useSession(
    ({ snapshot, getCurrentSlot }) => getSlotFacts(snapshot.facts, getCurrentSlot()).proposed,
  );
  return [...requests.map(({ value }) => value), ...proposed];
}
