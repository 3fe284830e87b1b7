import type { ClerkCall } from '#protocols/api/clerkCalls';
import { CLERK_ADDRESS_BASE, parseAddress } from '#simulator/address';
import { type Micros, microsToMs } from '#simulator/time';
import type { HistoryVariables } from '../safety/recordFacts.ts';
import type { ClerkName } from './format/index.ts';

/** The checks that DSLabs' `PaxosTest` makes on client results. */

/** The longest wait for one reply by this clerk, or by any clerk. Outstanding calls count. */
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
 * DSLabs' ALL_RESULTS_SAME: every clerk has a completed get, and their last ones all returned the
 * same value.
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

/** DSLabs' APPENDS_LINEARIZABLE. Looks only at results, ignoring timing and unanswered appends. */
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
