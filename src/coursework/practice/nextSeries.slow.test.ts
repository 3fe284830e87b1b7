import { createHash } from 'node:crypto';
import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { findLessonPractice } from '../../web/services/url/practiceLink.ts';
import { getLatestVotes, playHistory } from './machines.ts';
import {
  type LeaderProblem,
  markNextProblem,
  type NextProblem,
  type ProposerProblem,
} from './nextProblems.ts';
import { findProblem, getFirstProblemId } from './problems.ts';
import { SERIES_LENGTH } from './series.ts';
import { solve } from './solver.ts';
import { getValues, getVotes, type VoteTable } from './table.ts';

const SEEDS = range(10);

const getSeries = (generator: string, seed: number): NextProblem[] =>
  range(SERIES_LENGTH).map((i) => findProblem(`${generator}-${seed}-${i + 1}`).situation);
const getProposers = (seed: number): ProposerProblem[] =>
  getSeries('next2', seed).filter((problem) => 'own' in problem);
const getLeaders = (seed: number): LeaderProblem[] =>
  getSeries('next2', seed).filter((problem) => 'logs' in problem);
const getRights = (problem: NextProblem): string[] =>
  markNextProblem(problem).questions.map(({ right }) => right);
const tally = (names: string[]): Record<string, number> =>
  Object.fromEntries(names.map((name) => [name, names.filter((it) => it === name).length]));

/** Names a problem's case by the machine's answer. */
function nameCase(problem: ProposerProblem): string {
  const [right] = getRights(problem);
  if (right === 'Nothing yet') return 'wait';
  if (right === problem.own.value) return 'free';
  const counted = problem.promises.filter(({ ballot }) => ballot === problem.own.ballot);
  const votes = getVotes([...new Map(counted.map(({ from, vote }) => [from, vote])).values()]);
  const agreeing = votes.filter(({ value }) => value === right).length;
  return agreeing === votes.length ? 'one' : agreeing < votes.length / 2 ? 'outnumbered' : 'other';
}

test.each(SEEDS)('series %i deals its cases evenly, and offers real choices', (seed) => {
  const cases = getProposers(seed).map(nameCase);
  expect(tally(cases)).toEqual({ wait: 3, free: 3, one: 3, outnumbered: 3 });
  expect(new Set(cases.slice(0, 4)).size).toBe(4);

  const series = getSeries('next2', seed);
  const replies = series
    .filter((problem) => 'acceptor' in problem)
    .map((problem) => `${problem.request.kind} ${getRights(problem)[0] !== 'reject'}`);
  expect(Object.values(tally(replies))).toEqual([3, 3, 3, 3]);

  expect(getLeaders(seed)).toHaveLength(6);
  for (const { options, right } of series.flatMap((it) => markNextProblem(it).questions)) {
    expect(options.length).toBeGreaterThan(1);
    expect(options).toContain(right);
  }
});

test.each(SEEDS)('the real machines can cast the votes that proposers see in series %i', (seed) => {
  for (const { size, promises } of getProposers(seed)) {
    const table = range(size).map((i) => promises.find(({ from }) => from === i)?.vote ?? null);
    expect(getLatestVotes(size, playHistory(size, solve(table).history))).toEqual(table);
    const latest = getVotes(table).at(-1)?.ballot ?? 0;
    for (const { ballot } of promises) expect(ballot).toBeGreaterThan(latest);
  }
});

describe('a new leader', () => {
  /** Tries every vote below `ballot` for the acceptors that were not heard. */
  function canOccur(known: VoteTable, size: number, ballot: number): boolean {
    if (known.length === size) return solve(known).impossibleBallot === null;
    const votes = range(ballot - 1).flatMap((i) =>
      getValues(known).map((value) => ({ ballot: i + 1, value })),
    );
    return [null, ...votes].some((vote) => canOccur([...known, vote], size, ballot));
  }

  test('adopts the highest vote, fills holes and leaves later slots free', () => {
    const at = (ballot: number, value: string) => ({ ballot, value });
    const logs = [
      { from: 0, votes: [at(1, 'A'), null, at(1, 'C'), at(1, 'D'), null] },
      { from: 1, votes: [at(1, 'A'), null, null, null, null] },
      { from: 4, votes: [at(2, 'B'), null, at(3, 'no-op'), null, null] },
    ];
    const { questions } = markNextProblem({ size: 5, ballot: 4, logs });
    expect(questions.map(({ right, why }) => `${right}: ${why}`)).toEqual([
      'B: B at 2 outranks A at 1.',
      'no-op: No vote, but a later slot has one. A no-op fills the hole.',
      'no-op: no-op at 3 outranks C at 1.',
      'D: D at 1 is the only vote reported.',
      'Nothing yet: No vote here or later, so it stays free for a new command.',
    ]);
  });

  test.each(SEEDS)('meets a hole and a conflict, in votes that can occur, in series %i', (seed) => {
    for (const { size, ballot, logs } of getLeaders(seed)) {
      const columns = logs[0].votes.map((_, slot) => logs.map(({ votes }) => votes[slot]));
      const counts = columns.map((column) => getValues(column).length);
      expect(counts.join('')).toMatch(/0[1-9]/);
      expect(Math.max(...counts)).toBeGreaterThan(1);
      expect(logs.length).toBeGreaterThan(size / 2);
      expect(getVotes(columns.flat()).at(-1).ballot).toBeLessThan(ballot);
      for (const column of columns) expect(canOccur(column, size, ballot)).toBe(true);
    }
  });

  test.each(SEEDS)('must prefer a higher vote to a more frequent one in series %i', (seed) => {
    const problem = getLeaders(seed)[2];
    const others = getRights(problem).map((right, slot) =>
      getVotes(problem.logs.map(({ votes }) => votes[slot])).filter((it) => it.value !== right),
    );
    expect(others.some((votes) => votes.length === 2 && getValues(votes).length === 1)).toBe(true);
  });

  test('is the practice for the lesson on takeover', () => {
    expect(findProblem(findLessonPractice(10).link.problem).situation).toHaveProperty('logs');
  });
});

test.each([
  ['next', '9a226f0980278776'],
  ['next2', 'e84cf2530ee61668'],
])('links to %s keep their problems', (generator, digest) => {
  const problems = JSON.stringify(SEEDS.flatMap((seed) => getSeries(generator, seed)));
  expect(createHash('sha256').update(problems).digest('hex').slice(0, 16)).toBe(digest);
});

test('a released series keeps its order, and new ones use the new generator', () => {
  expect(findProblem('next-7-29').nextId).toBe('next-7-30');
  expect(findProblem('next-7-30').nextId).toMatch(/^next2-8-/);
  expect(getFirstProblemId('next', 7)).toBe('next2-7-1');
});
