import { expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { getValueBadge } from '../../narration/facts/valueBadges.ts';
import type { Scenario, Step } from '../../scenario/format/index.ts';
import { findValueMentions } from './valueMentions.ts';

const VALUES = ['Ann', 'apple', 'A', 'a', '1', 'S2', 'k=a', 'commit', 'two words'];
const scenario: Scenario = {
  ...getBundledScenarios('.').load('introduction.json'),
  script: VALUES.map((value): Step => ({ verb: 'propose', arg: { peer: 'S1', value } })),
};

test.each([
  ['S1 has decided Ann, not apple.', ['Ann', 'apple']],
  ['Ann’s seat', ['Ann']],
  ['Anna eats apples, a pineapple and apple-pie', []],
  ['A proposer wants A in slot 1 of S2.', ['A']],
  ['It fails. A majority must accept A.', ['A']],
  ['A', ['A']],
  ['Apple is chosen, says Apple Inc.', ['Apple']],
  ['k=a, k=ab and k+=a', ['k=a']],
  ['“a”, “1” and “two words”, but not “pear”', ['“a”', '“1”', '“two words”']],
  ['Two-phase commit decides commit.', ['commit']],
])('the values in “%s”', (text, expected) => {
  const mentions = findValueMentions(scenario, text);
  expect(mentions.map(({ start, end }) => text.slice(start, end))).toEqual(expected);
});

test('a mention has the colour of its value in the diagrams', () => {
  expect(findValueMentions(scenario, 'apple or “Ann”').map(({ badge }) => badge)).toEqual([
    getValueBadge(scenario, 'apple'),
    getValueBadge(scenario, 'Ann'),
  ]);
});

test('a read that the user has sent is one mention', () => {
  const text = 'S3 may forget a vote, and learns that get a is decided after apple.';
  const mentions = findValueMentions(scenario, text, ['get("a") C1.1']);
  expect(mentions.map(({ start, end }) => text.slice(start, end))).toEqual(['get a', 'apple']);
});
