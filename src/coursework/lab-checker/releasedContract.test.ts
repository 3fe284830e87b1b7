import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkFiles } from './checkFiles.ts';
import type { RunVerdict } from './verdict/verdict.ts';

const fixture = (name: string): string =>
  readFileSync(new URL(`fixtures/${name}.jsonl`, import.meta.url), 'utf8');

function check(text: string): RunVerdict {
  const outcome = checkFiles([{ name: '', text }], {}, (_, match) => match());
  if (outcome.type !== 'checked') throw new Error(outcome.reason);
  return outcome.log.verdict.runs[0];
}

test('a vote of an undeclared acceptor that no decision needs gives a note', () => {
  expect(check(fixture('spare-vote'))).toMatchObject({
    verdict: 'ok',
    checked: expect.arrayContaining(['SD-learned-chosen']),
    notes: [expect.stringMatching(/^S4 votes on line 6.*No decision needs it/)],
  });
});

test.each([
  ['its only decision', fixture('counts-outsider')],
  [
    'a later one',
    fixture('spare-vote') +
      fixture('counts-outsider').replace(/.*\n/, '').replaceAll('"seq":0', '"seq":1'),
  ],
  ['one in an incomplete log', fixture('counts-outsider').replace(',"complete":true', '')],
])('a run is inconclusive if %s needs that vote', (_, text) => {
  expect(check(text)).toMatchObject({ reasons: [{ code: 'undeclared-acceptor' }], notes: [] });
});

test('leadingFinding is the finding that the summary describes', () => {
  const { summary, violations, leadingFinding } = check(fixture('leading-finding'));
  expect(violations[0]).toMatchObject({ property: 'SD-promise-monotone', line: 3 });
  expect(summary).toMatch(/^SD-no-invention is violated on line 12/);
  expect(leadingFinding).toMatchObject({ property: 'SD-no-invention', line: 12 });
  expect(violations).toContainEqual(leadingFinding);

  const doubtful = check(fixture('majority-of-one'));
  expect(doubtful.possibleViolations).toContainEqual(doubtful.leadingFinding);
  expect(doubtful.summary).toContain(doubtful.leadingFinding.message);
  expect(check(`${fixture('majority-of-one')}{"kind":`).leadingFinding).toBeNull();
  expect(check(fixture('spare-vote')).leadingFinding).toBeNull();
});
