import type { ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { countRequests } from '#engine/history/traceQueries';
import { getSlotFacts } from '#engine/safety/recordFacts';
import { findValueMentions } from '#engine/session/views/valueMentions';
import type { Value } from '#protocols/shared/value';
import { TextWithValues } from '../design-system/TextWithValues.tsx';
import { useSession } from '../hooks/useSession.ts';
import { ValueText } from './ValueText.tsx';

/**
 * How many of the latest client requests are checked when looking for values in a caption. Captions
 * do not mention the values of older requests.
 */
const RECENT_REQUESTS = 5;

/**
 * Renders a sentence about the current run, and shows the recently sent values that it mentions as
 * coloured chips.
 */
export function RunCaption({ text }: { readonly text: string }): ReactElement {
  return <ValueText text={text} values={useRecentValues()} />;
}

/**
 * Renders a sentence about the current run as plain text, without value chips. The values that it
 * mentions are protected from browser translation.
 */
export function RunText({ text }: { readonly text: string }): ReactElement {
  const scenario = useSession((state) => state.scenario);
  const mentions = findValueMentions(scenario, text, useRecentValues());
  return (
    <TextWithValues text={text} values={mentions.map(({ start, end }) => text.slice(start, end))} />
  );
}

/**
 * Returns the values that a caption may mention: those of the latest client requests, and those
 * proposed for the current slot.
 */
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
