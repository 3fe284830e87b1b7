import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';

/**
 * A value must keep its case, so only a phrase's fixed text gets a capital letter. A clause that
 * begins with an ordinary word therefore has to be a phrase.
 */
export const toSentence = (clause: PhraseOrString): PhraseOrString =>
  phrase`${capitalizeFixedText(clause)}.`;

function capitalizeFixedText(text: PhraseOrString): PhraseOrString {
  if (typeof text === 'string') return text;
  const { strings, values } = text;
  if (strings[0]) return { strings: strings.with(0, capitalize(strings[0])), values };
  if (typeof values[0] !== 'object') return text;
  return { strings, values: values.with(0, capitalizeFixedText(values[0])) };
}
