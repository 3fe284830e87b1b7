import { expect, test } from 'vitest';
import { compareNames } from './ballots.ts';

test('names compare as text, and their numbers by value', () => {
  const ascending = [
    'n',
    'n-1',
    'n01',
    'n1',
    'n1a',
    'n01b',
    'n9',
    'n10',
    'n19',
    'n100',
    'na',
    'o2',
  ];
  for (const [i, a] of ascending.entries())
    for (const [j, b] of ascending.entries())
      expect(compareNames(a, b), `${a} and ${b}`).toBe(Math.sign(i - j));
});
