// The names that pasted tables give to their servers.

/** A pattern for the words that may come before a server's number, as in `Node 2`. */
export const ROLE = '(?:[Aa]cceptor|[Ss]erver|[Nn]ode|[Pp]eer|[Rr]eplica|[Pp]rocess)';

const ROLE_WORD = new RegExp(`^${ROLE}$`, 'i');

export const isRole = (word: string): boolean => ROLE_WORD.test(word);

/** Returns a form of a name in which case and typeface do not matter. */
export const toKey = (label: string): string => label.normalize('NFKC').toLowerCase();

/**
 * Returns the number in each server's name, or null if it has none. For example, `S3` gives 3, and
 * so does `C` in a table that also has an `A`.
 */
export function getNumbers(labels: readonly (string | null)[]): (number | null)[] {
  const keys = labels.map((label) => toKey(label ?? ''));
  const letters = keys.map((key) => 'abcde'.indexOf(/(?:^| )(.)$/.exec(key)?.[1] ?? '?') + 1);
  if (letters.includes(1) && letters.every((it, i) => it > 0 || !keys[i]))
    return letters.map((it) => it || null);
  return keys.map((key) => (/\d$/.test(key) ? Number(/\d+$/.exec(key)?.[0]) : null));
}
