import { type PhraseOrString, phrase, renderPhrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';

/**
 * Makes a clause a sentence, with a capital and a full stop. A value must keep its case, so only a
 * phrase's fixed text gets the capital: a clause that begins with an ordinary word has to be a phrase.
 */
export const toSentence = (clause: PhraseOrString): PhraseOrString =>
  phrase`${capitalizeFixedText(clause)}.`;

function capitalizeFixedText(text: PhraseOrString): PhraseOrString {
  if (typeof text === 'string') return text;
  const { strings, values } = text;
  if (strings[0]) return { ...text, strings: strings.with(0, capitalize(strings[0])) };
  if (typeof values[0] !== 'object') return text;
  return { ...text, values: values.with(0, capitalizeFixedText(values[0])) };
}

/** The length of a text in words, which limits how much one caption may tell. */
export const countWords = (text: PhraseOrString): number => renderPhrase(text).split(' ').length;
