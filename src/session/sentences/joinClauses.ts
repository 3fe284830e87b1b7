import { joinPhrases, type PhraseOrString, phrase, renderPhrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';

/** One statement of a closing caption, as it would stand in the middle of a sentence. */
export interface Clause {
  readonly text: PhraseOrString;
  /** It leads to the other clauses, as a fault or an election does. */
  readonly isCause?: boolean;
  /** It is one of several alike, such as the results of some slots, which share a sentence. */
  readonly isListed?: boolean;
  /** It goes against what comes before it, so it is joined by "but". */
  readonly isContrast?: boolean;
  /** It has several clauses of its own. */
  readonly isCompound?: boolean;
}

export const countWords = (text: PhraseOrString): number => renderPhrase(text).split(' ').length;

/** At most two sentences, which keep the order of the clauses. */
export function joinClauses(clauses: readonly Clause[]): PhraseOrString {
  const boundary = findSecondSentence(clauses);
  const sentences = [clauses.slice(0, boundary), clauses.slice(boundary)]
    .filter(({ length }) => length > 0)
    .map(formSentence);
  return joinPhrases(sentences, ' ');
}

/** A list stays in one sentence. Otherwise the causes stand alone if the rest allows it. */
function findSecondSentence(clauses: readonly Clause[]): number {
  if (clauses.length <= 2) return 1;
  const listStart = clauses.findIndex(({ isListed }) => isListed);
  if (listStart > 0) return listStart;
  const listEnd = clauses.findLastIndex(({ isListed }) => isListed) + 1;
  if (listStart === 0) return listEnd < clauses.length ? listEnd : 1;
  const causeCount = Math.max(
    1,
    clauses.findIndex(({ isCause }) => !isCause),
  );
  const results = clauses.slice(causeCount);
  const needsContrast = causeCount === 1 && results.length > 1 && results[0]?.isContrast;
  return results.length > 2 || needsContrast ? causeCount + 1 : causeCount;
}

function formSentence(clauses: readonly Clause[]): PhraseOrString {
  const parts = clauses.map(({ text, isContrast, isCompound }, index) => {
    if (index === 0) return text;
    // Another "and" would hide where a compound clause begins or ends.
    if (isCompound || clauses[index - 1]?.isCompound) return phrase`; ${text}`;
    const next = clauses[index + 1];
    const followsContrast = index > 1 && clauses[index - 1]?.isContrast;
    if (!next && isContrast && !followsContrast) return phrase`, but ${text}`;
    const precedesBut = index === clauses.length - 2 && next?.isContrast;
    const isLastOfList = !next || next.isCompound || precedesBut;
    return isLastOfList ? phrase`, and ${text}` : phrase`, ${text}`;
  });
  return toSentence(joinPhrases(parts, ''));
}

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
