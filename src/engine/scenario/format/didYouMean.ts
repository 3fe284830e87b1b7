import editDistance from 'leven';
import { describeJsonValue } from './parseError.ts';

const VERB_SYNONYMS: Readonly<Record<string, string>> = {
  crash: 'kill',
  stop: 'kill',
  recover: 'restart',
  wait: 'run',
  sleep: 'run',
  assert: 'expect',
  comment: 'note',
};

/** An error message for an unknown key or verb, with a suggestion if one is close. */
export function describeUnknownWord(what: string, given: string, known: readonly string[]): string {
  const word = given.toLowerCase();
  const distance = (name: string) =>
    editDistance(word.slice(0, MAX_WORD_LENGTH), name.toLowerCase());
  const near = known.filter((name) => distance(name) <= Math.floor(name.length / 3));
  const other = known.find((name) => name === VERB_SYNONYMS[word]);
  const suggestion = other ?? near.sort((a, b) => distance(a) - distance(b))[0];
  const unknown = `unknown ${what} ${describeJsonValue(given)}`;
  const list = known.length > 0 ? known.join(', ') : 'none';
  return suggestion
    ? `${unknown}: did you mean "${suggestion}"? Expected ${list}`
    : `${unknown}, expected ${list}`;
}

const MAX_WORD_LENGTH = 80;
