import { expect, test } from 'vitest';
import { formatCondition } from './formatCondition.ts';

test('a condition is quoted as the digests of stored runs have it', () => {
  const sent = { kind: ['prepare'], to: ['S2'], is: 1 };
  expect(formatCondition({ sent, not: { min: { peer: 'S1', atLeast: 2 } }, safe: true })).toBe(
    '{"safe":true,"sent":{"kinds":["prepare"],"to":["S2"],"count":{"is":1}},"not":{"min":{"peer":"S1","test":{"atLeast":2}}}}',
  );
});
