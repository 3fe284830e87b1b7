import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { getProtocol, getProtocolLabels } from '#engine/snapshot/protocolLabels';
import type { ProtocolTraits } from '#protocols/api/protocol';
import type { PhraseOrString } from '#protocols/shared/phrase';
import { renderPhrase } from '#protocols/shared/phrase';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import { useSession, useSessionPart } from './useSession.ts';

/** The current protocol's terms in the selected vocabulary. */
export function useProtocolTerms(): ProtocolLabels {
  return useSession(({ snapshot, preferences }) =>
    getProtocolLabels(snapshot.protocol, preferences.words),
  );
}

export function useProtocolTraits(): ProtocolTraits {
  return useSession(({ snapshot }) => getProtocol(snapshot.protocol));
}

/** Returns a function that turns a phrase into text in the selected vocabulary. */
export function usePhraseFormatter(): (phrase: PhraseOrString) => string {
  const vocabulary = useSession(({ preferences }) => preferences.words);
  return (phrase) => renderPhrase(phrase, vocabulary);
}

/** Returns a lookup of narrations by event index, and re-renders when the vocabulary changes. */
export function useNarrationLookup(): CurrentBranchReader['narrationAt'] {
  useSession(({ preferences }) => preferences.words);
  return useSessionPart('record').narrationAt;
}
