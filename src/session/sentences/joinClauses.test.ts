import { expect, test } from 'vitest';
import { phrase, renderPhrase } from '../../paxos/phrase';
import { joinClauses } from './joinClauses';

const join = (...clauses) => renderPhrase(joinClauses(clauses));
const FAULTS = [
  { text: phrase`the link was cut`, isCause: true },
  { text: 'S1 crashed', isCause: true },
];

test('a sentence begins with a capital letter, unless it begins with a value', () => {
  expect(join(FAULTS[0], { text: phrase`${'pear'} is chosen` })).toBe(
    'The link was cut. pear is chosen.',
  );
});

test('a list gets its “and” before a compound clause', () => {
  const retry = { text: 'C1 retried, and S2 answered', isCompound: true };
  expect(join(...FAULTS, retry, { text: 'S2 leads' }, { text: 'S3 waits' })).toBe(
    'The link was cut, and S1 crashed; C1 retried, and S2 answered. S2 leads, and S3 waits.',
  );
});

test('a contrast that begins a sentence leaves the “but” to the next one', () => {
  const contrasts = ['S2 answered', 'S3 waits'].map((text) => ({ text, isContrast: true }));
  expect(join(...FAULTS, ...contrasts)).toBe(
    'The link was cut, and S1 crashed. S2 answered, but S3 waits.',
  );
});
