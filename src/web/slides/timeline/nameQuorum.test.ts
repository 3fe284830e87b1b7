import { expect, test } from 'vitest';
import { nameQuorum } from './nameQuorum.ts';

test.each([
  [[1, 2, 3], 'majority', 'Majority of S1 and S2'],
  [[1, 2, 3, 4], '2 of 4', '2 of 4: S1 and S2'],
  [[1, 2, 3, 4, 5], '2 of 5', '2 of 5: S1 and S2'],
  [[2, 3, 4], '1 of 3', '1 of 3: S1 and S2'],
])('among the acceptors %j, the frame of S1 and S2 says "%s"', (acceptors, word, name) => {
  expect(nameQuorum([1, 2], acceptors)).toEqual({ word, name });
});
