// @vitest-environment happy-dom
import { group, range } from 'd3-array';
import { beforeEach, expect, test } from 'vitest';
import { findProblem, getFirstProblemId } from '#coursework/practice/problems';
import { keyedHash } from '#lib/random';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import {
  getChangesByResult,
  getShownScore,
  loadProgress,
  recordAnswer,
  recordProof,
  resetScore,
  restoreScore,
} from './progress.ts';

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

test('a table that an earlier release counted keeps its point, under either id', () => {
  store({ table: { right: 1, total: 1 } }, ['table-4821-1']);
  answer('table3-4821-1', true);
  recordProof(findProblem('table3-4821-1'), true);
  expect(loadProgress().scores.table).toEqual({ right: 1, total: 1 });
});

/** Each row has the ids of one problem. */
const PROBLEMS = [
  ['table-4821-1', 'table3-4821-1', 'table-04821-1'],
  ['table4-4821-1'],
  ['table-4821-9', 'table4-4821-9'],
  ['next2-7-1', 'next2-007-1'],
  ['next-7-1'],
  ['change-own-value'],
];

testSeeds('a score counts the first answers and first proofs since Start over', 60, (seed) => {
  store({}, []);
  const done = { table: [], next: [], change: [] };
  const erased = {};
  for (const step of range(60)) {
    const pick = (items, what: string) => items[keyedHash(seed, step, what) % items.length];
    const ids = pick(PROBLEMS, 'problem');
    const problem = findProblem(pick(ids, 'id'));
    const { kind } = problem;
    const isRight = pick([true, true, false], 'result');
    const act = pick(['answer', 'answer', 'prove', 'prove', 'start over', 'undo'], 'act');
    if (act === 'start over') {
      resetScore(kind);
      if (done[kind].length > 0) [erased[kind], done[kind]] = [done[kind], []];
    } else if (act === 'undo') {
      restoreScore(kind);
      if (done[kind].length === 0) done[kind] = erased[kind] ?? [];
    } else {
      const isProofRight =
        act === 'prove' && kind === 'table' ? pick([true, false], 'proof') : null;
      recordAnswer(problem, isRight);
      if (isProofRight !== null) recordProof(problem, isProofRight);
      done[kind].push({ ids, isRight, isProofRight });
    }
    for (const [name, tries] of Object.entries(done)) {
      const byProblem = [...group(tries, (one) => one.ids).values()];
      const earned = byProblem.filter((all) => {
        const firstProof = all.find((one) => one.isProofRight !== null);
        return all[0].isRight && (name !== 'table' || firstProof?.isProofRight);
      });
      const { right = 0, total = 0 } = loadProgress().scores[name] ?? {};
      expect([right, total], `${name}, step ${step}`).toEqual([earned.length, byProblem.length]);
    }
  }
});

test('a right answer to a table shows in the score only with its proof, or on another problem', () => {
  const table = findProblem(getFirstProblemId('table', 1));
  recordAnswer(table, true);
  expect(getShownScore(loadProgress(), 'table', table)).toBeUndefined();
  expect(getShownScore(loadProgress(), 'table', findProblem(table.nextId))).toEqual({
    right: 0,
    total: 1,
  });
  expect(getShownScore(recordProof(table, true), 'table', table)).toEqual({ right: 1, total: 1 });
});
