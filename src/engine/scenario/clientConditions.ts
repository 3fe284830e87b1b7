import type { ClerkCall } from '#protocols/api/clerkCalls';
import { CLERK_ADDRESS_BASE, parseAddress } from '#simulator/address';
import { type Micros, microsToMs } from '#simulator/time';
import type { HistoryVariables } from '../safety/recordFacts.ts';
import type { ClerkName } from './format/index.ts';

/** The checks that DSLabs' `PaxosTest` makes on client results. */

/**
 * Returns the longest time that `clerk` has waited for one reply, or that any clerk has if `clerk`
 * is omitted. A call that is still outstanding counts as waiting until `now`.
 */
export function getLongestWaitMs(
  { calls }: HistoryVariables,
  now: Micros,
  clerk?: ClerkName,
): number {
  const own =
    clerk === undefined ? calls : calls.filter((call) => call.clerk === parseAddress(clerk));
  return own.reduce((longest, { calledAt, returnedAt }) => {
    return Math.max(longest, microsToMs((returnedAt ?? now) - calledAt));
  }, 0);
}

/**
 * Whether each of the clerks has completed a Get, and their latest Gets all returned the same
 * value. This is DSLabs' ALL_RESULTS_SAME check.
 * @param clerks the clerks to compare, or `true` for all `count` of them
 */
export function haveSameResults(
  { calls }: HistoryVariables,
  clerks: true | readonly ClerkName[],
  count: number,
): boolean {
  const addresses =
    clerks === true
      ? Array.from({ length: count }, (_, i) => CLERK_ADDRESS_BASE + 1 + i)
      : clerks.map(parseAddress);
  const results = addresses.map((address) => {
    const get = calls.findLast((call) => call.clerk === address && isReturnedGet(call));
    return get ? get.result : undefined;
  });
  return results.length > 0 && results[0] !== undefined && new Set(results).size === 1;
}

const isReturnedGet = ({ op, returnedAt }: ClerkCall) => op === 'get' && returnedAt !== null;

/**
 * Whether the results of the Appends to `key` fit one order: each result ends with the value
 * appended and extends the previous result. This is DSLabs' APPENDS_LINEARIZABLE check, which
 * ignores timing and unanswered Appends.
 */
export function appendsAreOrdered({ calls }: HistoryVariables, key: string): boolean {
  const appends = calls.filter(
    (call) => call.op === 'append' && call.key === key && call.returnedAt !== null,
  );
  if (appends.some(({ result, value }) => !result?.endsWith(value))) return false;
  const results = appends.map(({ result }) => result ?? '');
  results.sort((a, b) => a.length - b.length);
  return results.every((result, i) => {
    const before = results[i - 1];
    return before === undefined || (before.length < result.length && result.startsWith(before));
  });
}
