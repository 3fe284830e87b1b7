import type { ClerkCall } from '#protocols/api/clerkCalls';
import { useSession } from '../../hooks/useSession.ts';
import { findRelatedCall } from './relatedCall.ts';

/** The call that is hovered or selected, directly or through one of its messages or its slot. */
export function useHighlightedCall(): ClerkCall | null {
  return useSession(
    (state) => findRelatedCall(state.hover, state) ?? findRelatedCall(state.selection, state),
  );
}
