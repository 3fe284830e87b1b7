// @vitest-environment happy-dom
import { range } from 'd3-array';
import { beforeEach, expect, test } from 'vitest';
import { findProblem } from '#coursework/practice/problems';
import { getChangesByResult, loadProgress, recordAnswer, resetScore } from './progress';

const answer = (id: string, isRight: boolean) => recordAnswer(findProblem(id), isRight);

function getAnswered(): Record<string, string[]> {
  const { unanswered: _, ...groups } = getChangesByResult(loadProgress());
  return Object.fromEntries(
    Object.entries(groups)
      .filter(([, changes]) => changes.length > 0)
      .map(([result, changes]) => [result, changes.map(({ id }) => id)]),
  );
}

/** In the format of release db9fe73e. */
function store(scores: object, answered: string[]): void {
  const progress = { kind: 'change', current: {}, scores, answered };
  localStorage.setItem('paxoscope.practice', JSON.stringify(progress));
}

beforeEach(() => store({}, []));

test('a change keeps the result of its first answer, however many answers follow', () => {
  answer('change-own-value', false);
  answer('change-first-ballot', true);
  for (const i of range(250)) recordAnswer({ ...findProblem('next-1-1'), id: `next-${i}-1` }, true);
  answer('change-own-value', true);
  expect(getAnswered()).toEqual({ missed: ['own-value'], right: ['first-ballot'] });
  expect(loadProgress().scores.change).toEqual({ right: 1, total: 2 });
});

test('only starting the changes over forgets their results', () => {
  answer('change-own-value', false);
  resetScore('next');
  expect(getAnswered()).toEqual({ missed: ['own-value'] });
  resetScore('change');
  expect(getAnswered()).toEqual({});
});

test.each([
  [1, { right: ['first-ballot'] }],
  [0, { unrecorded: ['first-ballot'] }],
])('an earlier release’s answer with a score of %i is not called missed', (right, expected) => {
  store({ change: { right, total: 1 } }, ['change-first-ballot']);
  answer('change-own-value', false);
  expect(getAnswered()).toEqual({ missed: ['own-value'], ...expected });
});
