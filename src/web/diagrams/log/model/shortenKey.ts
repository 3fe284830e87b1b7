import { shortenText } from '#lib/shortenText';

const MAX_LENGTH = 12;
/**
 * When long keys have the same beginning, each is shortened to this many leading characters,
 * followed by the part in which they differ.
 */
const SHARED_LENGTH = 4;
const MIN_DIFFERING_LENGTH = 6;
const MAX_DIFFERING_LENGTH = 24;

const keepStart = (key: string): string =>
  key.length <= MAX_LENGTH ? key : shortenText(key, MAX_LENGTH - 1);

/**
 * Shortens a long key for display. It keeps the key's start, as the log's cells do, and also the
 * part that distinguishes it from any similar key in `keys`.
 */
export function shortenKey(key: string, keys: readonly string[] = []): string {
  if (key === '') return '""';
  const alike = keys.filter((other) => other !== key && keepStart(other) === keepStart(key));
  if (alike.length === 0) return keepStart(key);
  const characters = [...key];
  const differences = alike.map((other) => countShared(characters, [...other]));
  const start = Math.min(...differences, Math.max(0, characters.length - MIN_DIFFERING_LENGTH));
  const end = Math.max(Math.max(...differences) + 1, start + MIN_DIFFERING_LENGTH);
  const length = Math.min(characters.slice(start, end).join('').length, MAX_DIFFERING_LENGTH);
  return shortenText(key, SHARED_LENGTH) + shortenText(characters.slice(start).join(''), length);
}

function countShared(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((character, i) => character !== b[i]);
  return index < 0 ? a.length : index;
}
