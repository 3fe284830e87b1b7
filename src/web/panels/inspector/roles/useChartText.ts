import { translateVocabulary } from '#protocols/shared/translateVocabulary';
import { useSession } from '../../../hooks/useSession.ts';

/** Charts and pseudo-code contain no user text, so they are translated as a whole. */
export function useChartText(): (text: string) => string {
  const vocabulary = useSession(({ preferences }) => preferences.words);
  return (text) => translateVocabulary(text, vocabulary);
}
