import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import { useSession } from '../../../hooks/useSession.ts';

/**
 * Returns a function that converts text into the vocabulary that the user has selected. It converts
 * the whole string, which is safe for statecharts and pseudo-code because they contain no user
 * text.
 */
export function useChartText(): (text: string) => string {
  const vocabulary = useSession(({ preferences }) => preferences.words);
  return (text) => translateVocabulary(text, vocabulary);
}
