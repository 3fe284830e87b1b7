import { expect, test } from 'vitest';
import { findTimeoutFlaw, isCertain } from './timeouts.ts';

const createWorld = (delay) => ({ weather: { delay }, nodes: [{}, {}, {}] });

const DELAY = [5, 30] as const;

test.each([
  [9, true],
  [10, false],
  [59, false],
  [60, undefined],
])('with round trips of 10 to 60 ms, a retry after %i ms is too short: %s', (retry, isSure) => {
  const flaw = findTimeoutFlaw({ retry }, createWorld(DELAY));
  expect(flaw ? isCertain(flaw) : undefined).toBe(isSure);
});

test('a retry timeout reaches up to its spread at the backoff’s cap', () => {
  expect(findTimeoutFlaw({ retry: 1, retryMax: 2, retryCap: 16 }, createWorld(DELAY)).ms).toEqual([
    1, 32,
  ]);
});

test('an election timeout is compared with heartbeats, or without them with a round trip', () => {
  const getLimit = (timeouts) =>
    findTimeoutFlaw({ election: 12, ...timeouts }, createWorld([10, 10]))?.limit;
  expect([{ heartbeat: 25 }, { heartbeat: 5 }, {}].map(getLimit)).toEqual([
    'heartbeat',
    undefined,
    'roundTrip',
  ]);
});
