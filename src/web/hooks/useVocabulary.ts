import type { CurrentBranchReader } from '#engine/session/state/currentBranchReader';
import { getVocabulary } from '#engine/session/state/vocabulary';
import { getProtocol, getProtocolLabels } from '#engine/snapshot/protocolLabels';
import type { ProtocolTraits } from '#protocols/api/protocol';
import type { PhraseOrString } from '#protocols/shared/phrase';
import { renderPhrase } from '#protocols/shared/phrase';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { VocabularyName } from '#protocols/shared/vocabulary';
import { showsRun } from '../services/url/urlOptions.ts';
import { isPageSession, useDiagramSession, useSession, useSessionPart } from './useSession.ts';

/**
 * Returns the vocabulary of the open run. A screen without a run, such as *Practice*, has the one
 * that the user has selected, whichever run is open behind it.
 */
function useVocabulary(): VocabularyName {
  const session = useDiagramSession();
  const hasRun = !isPageSession(session) || showsRun(session.layout.getState().view);
  return useSession((state) => (hasRun ? getVocabulary(state) : state.preferences.words));
}

/**
 * Returns the current protocol's terms in the vocabulary that the user has selected, such as that
 * of the papers or of DSLabs.
 */
export function useProtocolTerms(): ProtocolLabels {
  const vocabulary = useVocabulary();
  return useSession(({ snapshot }) => getProtocolLabels(snapshot.protocol, vocabulary));
}

export function useProtocolTraits(): ProtocolTraits {
  return useSession(({ snapshot }) => getProtocol(snapshot.protocol));
}

/**
 * Returns a function that renders a phrase as text, using the Paxos terminology that the user has
 * selected.
 */
export function usePhraseFormatter(): (phrase: PhraseOrString) => string {
  const vocabulary = useVocabulary();
  return (phrase) => renderPhrase(phrase, vocabulary);
}

/**
 * Returns a function that looks up the description of an event by its index. The component
 * re-renders when the user selects another Paxos terminology.
 */
export function useNarrationLookup(): CurrentBranchReader['narrationAt'] {
  useVocabulary();
  return useSessionPart('record').narrationAt;
}
