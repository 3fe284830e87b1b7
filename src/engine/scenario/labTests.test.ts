import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const { scenarios } = JSON.parse(readFileSync('public/scenarios/index.json', 'utf8'));

test.each([
  ['T-P12', /5 s instead of the lab’s 20 s\. Five peers/],
  ['T-K05', /0\.5 s before each cut instead of the lab’s 3 s\. Ten clerks/],
  ['T-K06', /5 s instead of the lab’s 20 s\. \w/],
  ['D07', /^Looser than the lab: .+\. \w/],
  ['D08', /^Looser than the lab: .+\. \w/],
  ['D14', /^Looser than the lab: .+\. \w/],
  ['D16', /^No takeover is tested: .+\. \w/],
])('the picker says how %s differs from the lab, then what it does', (name, text) => {
  expect(scenarios.find(({ title }) => title.startsWith(name)).says).toMatch(text);
});

test('the DSLabs group names exactly the tests that are absent', () => {
  const tests = scenarios.filter(({ id }) => id.startsWith('dslabs/'));
  const present = tests.map(({ title }) => Number(title.slice(1, 3)));
  const absent = Array.from({ length: 27 }, (_, i) => i + 1).filter((n) => !present.includes(n));
  expect(absent).toEqual([1, 20, 21, 22, 23, 24, 25, 26]);
  expect(tests[0].group).toContain('without 1 and 20–26');
});
