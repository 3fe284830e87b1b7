import { expect, test } from 'vitest';
import { getVisibleAttemptTimes, mergeCallsIntoPeriods, thinChosenStars } from './thinning';

const scale = { origin: 0, perPx: 100 };

test('of thousands of stars, keeps those that fit and the one that violates agreement', () => {
  const all = Array.from({ length: 4000 }, (_, seq) => ({
    seq,
    value: 'x',
    at: seq,
    broken: seq === 7,
  }));
  expect(thinChosenStars(all, scale).map(({ seq }) => seq)).toEqual([7, 1399, 2799, 3999]);
  expect(thinChosenStars(all.slice(0, 50), scale)).toHaveLength(50);
});

test('a clerk’s calls merge into one band until there is a visible gap', () => {
  const calls = [
    { clerk: 101, calledAt: 0, returnedAt: 50 },
    { clerk: 102, calledAt: 10, returnedAt: 20 },
    { clerk: 101, calledAt: 60, returnedAt: 90 },
    { clerk: 101, calledAt: 900, returnedAt: null },
  ];
  expect(mergeCallsIntoPeriods(calls, 950, scale)).toEqual([
    { clerk: 101, from: 0, to: 90, calls: 2 },
    { clerk: 102, from: 10, to: 20, calls: 1 },
    { clerk: 101, from: 900, to: 950, calls: 1 },
  ]);
});

test('of endless retries, keeps those in the window that fit', () => {
  const tries = Array.from({ length: 10_000 }, (_, i) => ({ servers: [1], at: i * 100 }));
  expect(getVisibleAttemptTimes(tries, { from: 450, to: 700 }, { perPx: 1 })).toEqual([
    500, 600, 700,
  ]);
  expect(getVisibleAttemptTimes(tries, { from: 0, to: 1_000_000 }, { perPx: 2_500 })).toHaveLength(
    100,
  );
});
