/* Gives the messages of the two phases the names that they have in DSLabs: P1A, P1B, P2A and P2B. */

import type { VocabularyName } from './vocabulary.ts';

const NUMBERED_NAMES: Readonly<Record<string, string>> = {
  prepare: 'P1A',
  promise: 'P1B',
  promises: 'P1Bs',
  accept: 'P2A',
  accepted: 'P2B',
};

/** Returns the word for a kind of message, such as "accept", in the given vocabulary. */
export const nameMessageKind = (name: string, vocabulary: VocabularyName): string =>
  (vocabulary === 'numbered' && NUMBERED_NAMES[name]) || name;

/**
 * The contexts in which a word surely means a message. "Accept" is also a verb, and a "promise" is
 * also what an acceptor holds, so the word alone does not tell.
 */
const MENTIONS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/\bprepare(s?)\b(?! ballot| the higher)/g, 'P1A$1'],
  [/(?<=(?:\b(?:an|the|its|own|late|old|sends|rejects|\d+)|’s) )accept(s?)\b/gi, 'P2A$1'],
  [/(?<=\bthat )accept\b|^accept$/g, 'P2A'],
  [/(?<=(?:\b(?:enough|few|has|had|gets its|\d+)|’s) )promise(s?)\b(?! or vote)/gi, 'P1B$1'],
  [/(?<=\bthe )promise(?=s\b| from )/gi, 'P1B'],
  [/\bpromise(?= report| in )|^promise$|(?<=^ ?)promise(?= of )/g, 'P1B'],
  [/“accepted” message(s?)/g, 'P2B$1'],
  [/\b(a)n (?=P2)/gi, '$1 '],
];

/** Replaces the names of messages in a built-in text with their numbered names. */
export const numberMessages = (text: string): string =>
  MENTIONS.reduce((result, [pattern, name]) => result.replace(pattern, name), text);
