import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { findLessonPractice } from '../../web/services/url/practiceLink.ts';
import { CHANGES } from './changes.ts';
import { markNextProblem } from './nextProblems.ts';
import { findProblem, getFirstProblemId, PROBLEM_KINDS } from './problems.ts';
import { generateReleasedNextProblem } from './releasedNextSeries.ts';
import { SERIES_LENGTH } from './series.ts';
import { solve } from './solver.ts';
import { formatTable, getVotes, type VoteTable } from './table.ts';
import { generateTable, getShape } from './tableProblems.ts';

const POSITIONS = range(SERIES_LENGTH).map((i) => i + 1);

test.each([
  [3, 5],
  [4, 2],
  [5, 1],
])(
  'tables of %i acceptors mix yes and no evenly, never repeat and grow harder',
  { tags: ['slow'] },
  (size, seeds) => {
    for (const seed of range(seeds)) {
      const tables = POSITIONS.map((position) => generateTable(size, seed, position));
      const isYes = tables.map((table) => solve(table).impossibleBallot === null);
      for (let start = 0; start + 4 <= SERIES_LENGTH; start += 4)
        expect(isYes.slice(start, start + 4).filter(Boolean)).toHaveLength(2);
      expect(new Set(tables.map((table) => getShape(table))).size).toBe(SERIES_LENGTH);
      const needsHiddenVote = (table: VoteTable): boolean =>
        solve(table).history.flatMap(({ voters }) => voters).length > getVotes(table).length;
      expect(tables.slice(0, 3).some(needsHiddenVote)).toBe(false);
      expect(tables.slice(6).some(needsHiddenVote)).toBe(true);
    }
  },
);

test('the machines mark the next step', () => {
  const rights = (problem: Parameters<typeof markNextProblem>[0]): string[] =>
    markNextProblem(problem).questions.map(({ right }) => right);
  const acceptor = { promised: 4, vote: { ballot: 2, value: 'Ann' } };
  const send = (kind: 'prepare' | 'accept', ballot: number): string[] =>
    rights({ acceptor, request: { kind, ballot, value: 'Bob' } });
  expect(send('prepare', 5)).toEqual(['promise(5, Ann at 2)', '5', 'Ann at 2']);
  expect(send('accept', 3)).toEqual(['reject', '4', 'Ann at 2']);
  expect(send('accept', 6)).toEqual(['accepted(6)', '6', 'Bob at 6']);

  const own = { ballot: 7, value: 'Cat' };
  const first = { kind: 'promise', from: 0, ballot: 7, vote: acceptor.vote } as const;
  const second = { ...first, from: 1, vote: { ballot: 3, value: 'Bob' } };
  expect(rights({ size: 3, own, promises: [first, second] })).toEqual(['Bob']);
  expect(rights({ size: 3, own, promises: [first, first] })).toEqual(['Nothing yet']);
  expect(rights({ size: 3, own, promises: [first, { ...second, ballot: 6 }] })).toEqual([
    'Nothing yet',
  ]);
});

test('a link keeps its problem', () => {
  expect([3, 4, 5].map((size) => formatTable(generateTable(size, 4821, 8)))).toMatchInlineSnapshot(`
    [
      "3:Ann,5:Ann,6:Bob",
      "1:Cat,1:Cat,6:Bob,6:Bob",
      "2:Bob,6:Ann,5:Cat,2:Bob,3:Cat",
    ]
  `);
  expect(markNextProblem(generateReleasedNextProblem(4821, 8)).explanation).toMatchInlineSnapshot(
    `"Ballot 6 needs 3 promises and has 2. The proposer must wait: an acceptor that it has not heard from may hold the vote that it has to adopt."`,
  );
});

test('the list of changes ends after showing each once', () => {
  let problem = findProblem(getFirstProblemId('change', 0));
  for (const change of CHANGES) {
    expect(problem.change).toBe(change);
    problem = findProblem(problem.nextId);
  }
  expect(problem).toMatchObject({ id: 'change-end', change: null, nextId: null });
});

test('every problem leads to another, and lessons lead to problems', { tags: ['slow'] }, () => {
  for (const id of ['table3-999999-30', 'next-1-1', 'change-report-promise'])
    expect(findProblem(findProblem(id)?.nextId ?? '')).not.toBeNull();
  for (const id of ['table6-1-1', 'table3-1-0', 'next-1-31', 'change-', ''])
    expect(findProblem(id)).toBeNull();
  for (const lesson of [1, 2, 3, 4, 10]) {
    const id = findLessonPractice(lesson)?.link.problem ?? '';
    expect(findProblem(id) ?? PROBLEM_KINDS.find((kind) => kind === id)).toBeDefined();
  }
  expect(findLessonPractice(5)).toBeNull();
});
