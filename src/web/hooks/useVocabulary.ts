import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { getProtocol, getProtocolLabels } from '#engine/snapshot/protocolLabels';
import type { ProtocolTraits } from '#protocols/api/protocol';
import type { PhraseOrString } from '#protocols/shared/phrase';
import { renderPhrase } from '#protocols/shared/phrase';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import { useSession, useSessionPart } from './useSession.ts';

/**
 * Returns the current protocol's terms in the vocabulary that the user has selected, such as that
 * of the papers or of DSLabs.
 */
export function useProtocolTerms(): ProtocolLabels {
  return useSession(({ snapshot, preferences }) =>
    getProtocolLabels(snapshot.protocol, preferences.words),
  );
}

export function useProtocolTraits(): ProtocolTraits {
  return useSession(({ snapshot }) => getProtocol(snapshot.protocol));
}

/**
 * Returns a function that renders a phrase as text, using the Paxos terminology that the user has
 * selected.
 */
export function usePhraseFormatter(): (phrase: PhraseOrString) => string {
  const vocabulary = useSession(({ preferences }) => preferences.words);
  return (phrase) => renderPhrase(phrase, vocabulary);
}

/**
 * Returns a function that looks up the description of an event by its index. The component
 * re-renders when the user selects another Paxos terminology.
 */
export function useNarrationLookup(): CurrentBranchReader['narrationAt'] {
  useSession(({ preferences }) => preferences.words);
  return useSessionPart('record').narrationAt;
}
