import { sum } from 'd3-array';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatValue } from '#protocols/shared/ruleText';
import { NO_OP, type Value } from '#protocols/shared/value';

const THE_NO_OP = phrase`the no-op`;
const A_NO_OP = phrase`a no-op`;

/** Other values are names, but "no-op" is an ordinary noun, which takes an article. */
export const nameValue = (value: Value): PhraseOrString =>
  value === NO_OP ? THE_NO_OP : formatValue(value);

/** Names a value that is only now being proposed. */
export const nameNewValue = (value: Value): PhraseOrString =>
  value === NO_OP ? A_NO_OP : formatValue(value);

/** Counts the articles that these names have brought into a text. */
export function countArticles(text: PhraseOrString | number): number {
  if (text === THE_NO_OP || text === A_NO_OP) return 1;
  return typeof text === 'object' ? sum(text.values, countArticles) : 0;
}
