import { expect, test } from 'vitest';
import { findTimeoutFlaw, isCertain } from './timeouts';

const DELAY = [5, 30] as const;

test.each([
  [9, true],
  [10, false],
  [59, false],
  [60, undefined],
])('with round trips of 10 to 60 ms, a retry after %i ms is too short: %s', (retry, isSure) => {
  const flaw = findTimeoutFlaw({ retry }, DELAY, 3);
  expect(flaw ? isCertain(flaw) : undefined).toBe(isSure);
});

test('a retry timeout reaches up to its spread at the backoff’s cap', () => {
  expect(findTimeoutFlaw({ retry: 1, retryMax: 2, retryCap: 16 }, DELAY, 3).ms).toEqual([1, 32]);
});

test('an election timeout is compared with heartbeats, or without them with a round trip', () => {
  const getLimit = (timeouts) => findTimeoutFlaw({ election: 12, ...timeouts }, [10, 10], 3)?.limit;
  expect([{ heartbeat: 25 }, { heartbeat: 5 }, {}].map(getLimit)).toEqual([
    'heartbeat',
    undefined,
    'roundTrip',
  ]);
});
