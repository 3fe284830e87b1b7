import { describe, expect, test } from 'vitest';
import { moveDivider } from './paneSizes';

describe('moving a divider', () => {
  test('takes from one side what it gives to the other', () => {
    expect(moveDivider([34, 42, 24], 0, 5)).toEqual([39, 37, 24]);
    expect(moveDivider([34, 42, 24], 1, -5)).toEqual([34, 37, 29]);
  });

  test('shrinks further panes once the neighbour is at its minimum', () => {
    expect(moveDivider([34, 42, 24], 0, 40)).toEqual([74, 12, 14]);
    expect(moveDivider([34, 42, 24], 1, -40)).toEqual([24, 12, 64]);
  });

  test('stops when there is no more room', () => {
    expect(moveDivider([34, 42, 24], 0, 100)).toEqual([76, 12, 12]);
    expect(moveDivider([34, 42, 24], 1, -100)).toEqual([12, 12, 76]);
  });
});
