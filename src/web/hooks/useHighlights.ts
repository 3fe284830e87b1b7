import { useMemo } from 'react';
import { getHighlight, type Highlight } from '#engine/narration/facts/highlight';
import { useSession, useSessionPart } from './useSession.ts';

/**
 * Returns the items that the views should highlight, one set for what the user is hovering over and
 * one for what they have selected.
 */
export function useHighlights(followsHover = true): {
  readonly hover: Highlight;
  readonly selection: Highlight;
} {
  const { eventAt } = useSessionPart('record');
  const hovered = useSession((state) => (followsHover ? state.hover : null));
  const selected = useSession((state) => state.selection);
  const trace = useSession((state) => state.trace);
  const violations = useSession((state) => state.snapshot.violations);
  const hover = useMemo(
    () => getHighlight(hovered, trace, eventAt, violations),
    [hovered, trace, eventAt, violations],
  );
  const selection = useMemo(
    () => getHighlight(selected, trace, eventAt, violations),
    [selected, trace, eventAt, violations],
  );
  return { hover, selection };
}
