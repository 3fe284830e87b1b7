import type { VocabularyName } from '#protocols/shared/vocabulary';
import { isAuthored } from '../../scenario/runKinds.ts';
import { isByHand } from './byHand.ts';
import type { SessionState } from './state.ts';

/**
 * Returns the vocabulary of the open run's diagrams and generated captions. Under DSLabs, the
 * messages are called P1A to P2B, except in a lesson, puzzle or exercise. Its author's captions say
 * "accept", so its arrows must too.
 */
export function getVocabulary(
  state: Pick<SessionState, 'preferences' | 'scenario' | 'handBackTo'>,
): VocabularyName {
  const { words } = state.preferences;
  return words === 'dslabs' && (isByHand(state) || !isAuthored(state.scenario))
    ? 'numbered'
    : words;
}
