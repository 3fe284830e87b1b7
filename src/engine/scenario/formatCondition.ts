import type { Condition } from './format/types.ts';

/** These follow the other keys, in this order. */
const LATER_KEYS: readonly string[] =
  'decided status slot chosen issued learned min max executed records bytes waited asked kv result sent all any not'.split(
    ' ',
  );
const NUMBER_TESTS: readonly string[] = ['min', 'max', 'executed', 'records', 'bytes', 'waited'];

/** A condition as a script's remark quotes it. The remark is part of a run's digest, so this text must never change. */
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
