import { translateVocabulary } from './translateVocabulary';
import type { VocabularyName } from './vocabulary';

/**
 * An unrendered template: fixed text with values in between. Rendering is deferred because the
 * vocabulary is chosen by the reader.
 */
export interface Phrase {
  /** The fixed text, in the papers' vocabulary. */
  readonly words: readonly string[];
  readonly facts: readonly (PhraseOrString | number)[];
}

/** Plain strings, such as names and user values, are never translated. */
export type PhraseOrString = Phrase | string;

/** say`${server} knows that ${value} is decided.` */
export function say(
  words: TemplateStringsArray,
  ...facts: readonly (PhraseOrString | number)[]
): Phrase {
  return { words, facts };
}

/** Wraps built-in text that has no values. */
export const toPhrase = (text: string): Phrase => ({ words: [text], facts: [] });

export const joinPhrases = (parts: readonly PhraseOrString[], separator = ', '): Phrase => ({
  words: ['', ...parts.slice(1).map(() => separator), ''],
  facts: parts,
});

export function renderPhrase(
  phrase: PhraseOrString | number,
  vocabulary: VocabularyName = 'papers',
): string {
  if (typeof phrase !== 'object') return String(phrase);
  const words = translateParts(phrase.words, vocabulary);
  let text = words[0] ?? '';
  for (let i = 0; i < phrase.facts.length; i++)
    text += renderPhrase(phrase.facts[i] as PhraseOrString, vocabulary) + words[i + 1];
  return text;
}

/** A template's string array keeps its identity, so each is translated only once. */
const translationCache = new WeakMap<readonly string[], readonly string[]>();

function translateParts(words: readonly string[], vocabulary: VocabularyName): readonly string[] {
  if (vocabulary === 'papers') return words;
  const made =
    translationCache.get(words) ?? words.map((part) => translateVocabulary(part, vocabulary));
  translationCache.set(words, made);
  return made;
}
