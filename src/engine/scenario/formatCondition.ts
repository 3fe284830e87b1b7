import type { Condition } from './format/types.ts';

/** The order of the keys in a formatted condition. Keys that are not listed here come first. */
const LATER_KEYS: readonly string[] =
  'decided status slot chosen issued learned min max executed records bytes waited asked kv result sent all any not'.split(
    ' ',
  );
const NUMBER_TESTS: readonly string[] = ['min', 'max', 'executed', 'records', 'bytes', 'waited'];

/**
 * Formats a condition for the message of a failed script step. That message is part of the hash
 * that links use to verify a run, so this format must never change.
 */
export const formatCondition = (condition: Condition): string =>
  JSON.stringify(toQuoted(condition));

function toQuoted(condition: Condition): object {
  const keys = Object.entries(condition).sort(
    ([a], [b]) => LATER_KEYS.indexOf(a) - LATER_KEYS.indexOf(b),
  );
  return Object.fromEntries(keys.map(([key, part]) => [key, toQuotedPart(key, part)]));
}

function toQuotedPart(key: string, part: unknown): unknown {
  if (key === 'not') return toQuoted(part as Condition);
  if (key === 'all' || key === 'any') return (part as readonly Condition[]).map(toQuoted);
  const { peer, peers, clerk, kind, from, to, seq, ...test } = Object(part);
  if (key === 'sent') return { kinds: kind, from, to, seq, count: test };
  return NUMBER_TESTS.includes(key) ? { peer, peers, clerk, test } : part;
}
