import { joinPhrases, type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';

/** One statement of a closing caption, with a capital letter and without a full stop. */
export interface Clause {
  readonly text: PhraseOrString;
  /** It is one of several alike, such as the results of some slots, which share a sentence. */
  readonly isListed?: boolean;
  /** It goes against what comes before it, so it is joined by "but". */
  readonly isContrast?: boolean;
  /** It has several clauses of its own. */
  readonly isCompound?: boolean;
  /** A value keeps its case in the middle of a sentence. */
  readonly beginsWithValue?: boolean;
}

export const countWords = (text: PhraseOrString): number => renderPhrase(text).split(' ').length;

/** At most two sentences, which keep the order of the clauses. */
export function joinClauses(clauses: readonly Clause[]): PhraseOrString {
  const boundary = findSecondSentence(clauses);
  const sentences = [clauses.slice(0, boundary), clauses.slice(boundary)]
    .filter(({ length }) => length > 0)
    .map(formSentence);
  return phrase`${joinPhrases(sentences, '. ')}.`;
}

/** A list stays in one sentence. Otherwise the first clause, which is the cause, stands alone if the rest allows it. */
function findSecondSentence(clauses: readonly Clause[]): number {
  if (clauses.length <= 2) return 1;
  const listStart = clauses.findIndex(({ isListed }) => isListed);
  if (listStart > 0) return listStart;
  const listEnd = clauses.findLastIndex(({ isListed }) => isListed) + 1;
  if (listStart === 0) return listEnd < clauses.length ? listEnd : 1;
  const [first, second] = clauses;
  const needsContrast = second?.isContrast && !first?.isCompound;
  return clauses.length > 3 || needsContrast ? 2 : 1;
}

function formSentence(clauses: readonly Clause[]): PhraseOrString {
  // Another "and" would hide where a compound clause ends.
  const hasCompound = clauses.some(({ isCompound }) => isCompound);
  const parts = clauses.map(({ text, beginsWithValue, isContrast }, index) => {
    if (index === 0) return text;
    const words = beginsWithValue ? text : uncapitalize(text);
    if (hasCompound) return phrase`; ${words}`;
    const isLast = index === clauses.length - 1;
    if (isLast && isContrast && !clauses[index - 1]?.isContrast) return phrase`, but ${words}`;
    const isLastOfList = isLast || (index === clauses.length - 2 && clauses.at(-1)?.isContrast);
    return isLastOfList ? phrase`, and ${words}` : phrase`, ${words}`;
  });
  return joinPhrases(parts, '');
}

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
