import { expect, test } from 'vitest';
import { getTallyAt } from './tally.ts';

const DOTS = [
  { place: 2, step: 4, isLate: false },
  { place: 0, step: 7, isLate: false },
  { place: 1, step: 9, isLate: true },
];
const TALLY = { size: 3, majority: 2, steps: [4, 7], dots: DOTS, isInProgress: false };

test.each([
  [6, { steps: [4], dots: DOTS.slice(0, 1), isInProgress: true }],
  [7, { steps: [4, 7], dots: DOTS.slice(0, 2), isInProgress: false }],
  [9, TALLY],
])('a reply counts from its own step on: step %i', (step, expected) => {
  expect(getTallyAt(TALLY, step)).toMatchObject(expected);
});
