import { joinPhrases, type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';

/** One statement of a closing caption, with a capital letter and without a full stop. */
export interface Clause {
  readonly text: PhraseOrString;
  /** It is one of several alike, such as the results of some slots, which share a sentence. */
  readonly isListed?: boolean;
  /** A value keeps its case in the middle of a sentence. */
  readonly beginsWithValue?: boolean;
}

export const countWords = (text: PhraseOrString): number => renderPhrase(text).split(' ').length;

/**
 * Chooses what a caption tells: all that is required, and each further group that still fits.
 * @param optional the most important first; a group is told whole or not at all
 */
export function fitCaption<T>(
  required: readonly T[],
  optional: readonly (readonly T[])[],
  maxWords: number,
  join: (told: readonly T[]) => PhraseOrString,
): readonly T[] {
  const told = [...required];
  for (const group of optional)
    if (countWords(join([...told, ...group])) <= maxWords) told.push(...group);
  return told;
}

/** At most two sentences, which keep the order of the clauses. */
export function joinClauses(clauses: readonly Clause[]): PhraseOrString {
  const boundary = findSecondSentence(clauses);
  const sentences = [clauses.slice(0, boundary), clauses.slice(boundary)]
    .filter(({ length }) => length > 0)
    .map((sentence) => joinPhrases(sentence.map(formatClause), '; '));
  return phrase`${joinPhrases(sentences, '. ')}.`;
}

/** A list stays in one sentence. Otherwise the first clause, which is the cause, stands alone. */
function findSecondSentence(clauses: readonly Clause[]): number {
  const listStart = clauses.findIndex(({ isListed }) => isListed);
  if (clauses.length <= 2 || listStart < 0) return 1;
  return listStart > 0 ? listStart : clauses.findLastIndex(({ isListed }) => isListed) + 1;
}

const formatClause = ({ text, beginsWithValue }: Clause, index: number): PhraseOrString =>
  index === 0 || beginsWithValue ? text : uncapitalize(text);

/** A name such as S1 stays as it is. */
export function uncapitalize(text: PhraseOrString): PhraseOrString {
  const lower = (words: string): string =>
    words.replace(/^[A-Z](?!\d)/, (letter) => letter.toLowerCase());
  if (typeof text === 'string') return lower(text);
  const { strings, values } = text;
  const [opening = ''] = strings;
  if (opening !== '') return { strings: strings.with(0, lower(opening)), values };
  const [first = ''] = values;
  return typeof first === 'number'
    ? text
    : { strings, values: values.with(0, uncapitalize(first)) };
}
