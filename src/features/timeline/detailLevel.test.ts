import { expect, test } from 'vitest';
import { chooseDetailLevel } from './detailLevel';

test('detail falls with the number of messages in view', () => {
  expect([0, 150, 151, 2000, 2001, 1e6].map((n) => chooseDetailLevel(n, 'elements'))).toEqual([
    'elements',
    'elements',
    'paths',
    'paths',
    'density',
    'density',
  ]);
});

test('the level does not flicker at a threshold', () => {
  expect(chooseDetailLevel(140, 'elements')).toBe('elements');
  expect(chooseDetailLevel(140, 'paths')).toBe('paths');
  expect(chooseDetailLevel(110, 'paths')).toBe('elements');
  expect(chooseDetailLevel(1900, 'density')).toBe('density');
  expect(chooseDetailLevel(1900, 'paths')).toBe('paths');
});
