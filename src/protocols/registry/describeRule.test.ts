import { expect, test } from 'vitest';
import { renderPhrase } from '../shared/phrase.ts';
import { describeRule } from './describeRule.ts';
import { PROTOCOLS } from './protocols.ts';

test('a rule is described by its own protocol', () => {
  expect(renderPhrase(describeRule('log.clear', { first: 1, last: 2 }, 'S3'))).toBe(
    // These words belong to a rule's own sentence.
    'S3 clears slots 1 to 2: every server has applied them.',
  );
});

test('an unknown rule is described by its id', () => {
  expect(renderPhrase(describeRule('scout.unheard', {}, 'S3'))).toBe('S3: scout.unheard.');
  expect(renderPhrase(describeRule('toString', {}, 'S3'))).toBe('S3: toString.');
});

test('no two protocols share a rule', () => {
  const ids = PROTOCOLS.flatMap(({ rules }) => Object.keys(rules));
  expect(new Set(ids).size).toBe(ids.length);
});
