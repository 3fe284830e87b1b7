import { type PhraseOrString, phrase, renderPhrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';

/**
 * Turns a clause into a sentence by adding a capital and a full stop. A value must keep its case,
 * so only the fixed text of a `phrase` template is capitalized. A clause that begins with an
 * ordinary word must therefore be a `phrase`, not a plain string.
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

/** Returns the number of words in a text. Captions have a word limit. */
export const countWords = (text: PhraseOrString): number => renderPhrase(text).split(' ').length;
