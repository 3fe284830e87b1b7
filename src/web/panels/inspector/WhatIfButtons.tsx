import { useMemo } from 'react';
import type { SelectionTarget } from '#engine/snapshot/selectionTarget';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { getWhatIfCommands } from '../../services/clicks/whatIfCommands.ts';
import { ActionButtons } from './ActionButtons.tsx';

/**
 * Renders buttons that change what happened to a past message or event, such as dropping the
 * message. Renders nothing if no change is possible.
 */
export function WhatIfButtons({
  target: selection,
}: {
  target: Extract<SelectionTarget, { kind: 'message' | 'event' }>;
}) {
  const session = usePageSession();
  const target = selection.kind === 'message' ? selection.id : selection.depth;
  const { kind } = selection;
  const cacheKey = useSession(({ branches, trace, eventIndex }) => {
    // Examining the past is costly, so recompute only when the branch or the target's outcome
    // changes.
    const end = kind === 'message' ? (trace.messages[target - 1]?.endEventIndex ?? null) : target;
    const shown = branches.find((one) => one.isCurrent)?.id;
    return `${shown} ${end} ${end !== null && end <= eventIndex}`;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: see above
  const rows = useMemo(
    () => getWhatIfCommands(session, kind, target),
    [session, kind, target, cacheKey],
  );
  if (rows.length === 0) return null;
  return (
    <>
      <h4>What if</h4>
      <ActionButtons actions={rows} target={target} />
    </>
  );
}
