import { range } from 'd3-array';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { renderPhrase } from '#protocols/shared/phrase';
import { scaleCount } from '#testing/lib/scale.testkit';
import { type Answer, answerTable, describeChosen } from './answer.ts';
import { allTables, enumerate, highestOf, tables } from './histories.testkit.ts';
import { searchMessages } from './messageSearch.testkit.ts';
import { type ReadTable, readTable } from './reading/readTable.ts';
import { describeReason } from './reasonText.ts';
import { solve } from './solver.ts';
import { formatTable, getSubsets, type VoteTable } from './table.ts';

const answer = (text: string): Answer => answerTable((readTable(text) as ReadTable).table);

const reachable = (tables: VoteTable[]): string[] =>
  tables.filter((table) => !answerTable(table).reason).map((table) => formatTable(table));

describe('against a search of single messages', () => {
  test('205 of the 343 tables with 3 acceptors, 3 ballots and 2 values can occur', {
    tags: ['slow'],
  }, () => {
    const tables = allTables(3, 3, ['x', 'y']);
    expect([tables.length, reachable(tables).length]).toEqual([343, 205]);
    expect(new Set(reachable(tables))).toEqual(searchMessages(3, 3, ['x', 'y']));
  });

  test.for([
    [3, 4],
    [4, 3],
    [5, 2],
  ])(
    '%i acceptors, %i ballots',
    { tags: ['slow', 'soak'], timeout: 300_000 },
    ([size, ballots]) => {
      const tables = allTables(size, ballots, ['x', 'y']);
      expect(new Set(reachable(tables))).toEqual(searchMessages(size, ballots, ['x', 'y']));
    },
  );
});

test.each([
  ['20:x,none,22:y,20:x,18:x', null],
  ['none,none,none', null],
  ['1:x,2:y,3:z', 3],
  ['10:x,20:y,30:z', 30],
  ['1:x,3:x,4:y', null],
  ['1:x,2:x,4:y', 4],
  ['2:x,2:y,none', 2],
  ['1:x,1:x,2:y,3:z,3:w', 3],
  ['199:v,398:w,597:x,796:y,999:z', 796],
])('%s is impossible at ballot %s', (text, ballot) => {
  expect(answer(text).impossibleBallot).toBe(ballot);
});

test('says that no other value can win only if one is chosen in every history', () => {
  const say = (text: string): string => renderPhrase(describeChosen(answer(text)));
  expect(say('2:x,2:x,none')).toBe('x is chosen in every history, so no other value can win');
  expect(say('3:x,none,1:x')).toBe('it depends on the history whether x is chosen');
  expect(answer('3:x,none,1:x').proposals).toEqual([{ value: 'x', majority: [0, 1] }]);
  expect(say('1:x,2:y,none')).toBe('no value is chosen, in any history');
});

test('names two values in one ballot', () => {
  expect(describeReason(answer('2:x,2:y,none').reason as never, String)).toBe(
    'one ballot has one value, but ballot 2 shows x and y',
  );
});

async function checkAgainstEnumeration(maxBallot: number, numRuns: number): Promise<void> {
  await fc.assert(
    fc.property(tables(maxBallot), (table) => {
      const { worlds, stuckAt } = enumerate(table);
      const { impossibleBallot, history, frames, chosenIn, reason, votes, proposals } =
        answerTable(table);
      expect(impossibleBallot).toBe(stuckAt);
      expect(history).toHaveLength(
        worlds.reduce((least, it) => Math.min(least, it.ballots), maxBallot),
      );
      expect(worlds.map((world) => formatTable(world.votes))).toContain(formatTable(votes));
      expect(frames.map(({ proposal }) => proposal)).toEqual(
        history.flatMap(({ value }) => [value, value]),
      );
      expect(frames.flatMap(({ replies }) => replies.map(({ kind }) => kind))).not.toContain(
        'reject',
      );
      const chosen = new Set(worlds.map((world) => world.chosen));
      expect(chosenIn).toBe(!chosen.has(null) ? 'all' : chosen.size > 1 ? 'some' : 'none');
      if (!reason || chosenIn === 'all')
        for (const value of chosen) expect([null, history.at(-1)?.value]).toContain(value);

      const majorities = getSubsets(range(table.length)).filter(
        (it) => 2 * it.length > table.length,
      );
      expect(new Set(proposals.map(({ value }) => value))).toEqual(
        new Set(majorities.map((set) => highestOf(votes, set)?.value ?? null)),
      );
      for (const { value, majority } of proposals)
        expect(highestOf(votes, majority)?.value ?? null).toBe(value);
    }),
    { numRuns },
  );
}

describe('every history agrees with an enumeration of all histories', () => {
  test('up to ballot 5', { tags: ['slow'] }, () => checkAgainstEnumeration(5, 150));
  test('up to ballot 7', { tags: ['slow'], timeout: 300_000 }, () =>
    checkAgainstEnumeration(7, scaleCount(400)),
  );
});

test('with ballots up to 999, histories replay, and wider gaps never rule a table out', {
  tags: ['slow'],
}, async () => {
  await fc.assert(
    fc.property(tables(9), (table) => {
      const wide = table.map((vote) => vote && { ...vote, ballot: vote.ballot * 111 });
      const { reason, votes, history } = answerTable(wide);
      if (!reason) expect(votes).toEqual(wide);
      const narrow = solve(table);
      if (narrow.impossibleBallot !== null) return;
      expect(reason).toBeNull();
      expect(history.length).toBeLessThanOrEqual(narrow.history.length);
    }),
    { numRuns: 150 },
  );
});
