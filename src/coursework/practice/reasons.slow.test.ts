import { range } from 'd3-array';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaleCount } from '#testing/lib/scale.testkit';
import { allTables, enumerate, highestOf, tables } from './histories.testkit.ts';
import { getLatestVotes, play, type Step } from './machines.ts';
import { searchMessages } from './messageSearch.testkit.ts';
import { type ReadTable, readTable } from './reading/readTable.ts';
import { type CastVote, findReason, type Obstacle, type Reason } from './reasons.ts';
import { describeAttempt, explainReason } from './reasonText.ts';
import { formatTable, getBallots, getMajorities, type TableVote, type VoteTable } from './table.ts';

// Nothing here calls the solver.

const read = (text: string): VoteTable => (readTable(text) as ReadTable).table;

const findProofs = (table: VoteTable): Reason[] =>
  getBallots(table)
    .map((ballot) => findReason(table, ballot))
    .filter(({ kind }) => kind !== 'searched');

function explain(text: string): string {
  const table = read(text);
  const reason = findReason(table, getBallots(table).at(-1) ?? 0);
  const attempts = reason.kind === 'conflict' ? reason.attempts : [];
  return [
    ...explainReason(table, reason, String),
    ...attempts.map((attempt) => describeAttempt(attempt, String)),
  ].join(' ');
}

test.each([
  ['2:x,2:y,none', 'A ballot belongs to one proposer'],
  [
    '1:x,2:x,4:y',
    'No earlier ballot can carry y: ballots 1 and 2 belong to x, and an unused ballot would have to adopt a value other than y. Every majority includes S1 or S2',
  ],
  [
    '4:Ann,5:Ann,6:Bob',
    'The latest possible hidden vote for Bob is in ballot 3: ballots 4 and 5 belong to Ann. Every majority includes S1 or S2, whose votes outrank it.',
  ],
  ['1:y,2:x,3:x,4:y', 'The latest possible vote for y is in ballot 1'],
  [
    '1:x,2:y,4:y,5:z,6:x',
    'If S5 hides x at 3, ballot 5 cannot propose z: both x and z need ballot 3.',
  ],
  [
    '1:x,3:y,4:z',
    'If S3 hides z at 2, ballot 3 cannot propose y: every majority includes S1 or S3',
  ],
  ['1:x,3:y,5:z', 'One must come before ballot 4'],
  ['100:x,500:y,999:z', 'All histories were searched'],
])('%s: %s', (text, expected) => {
  expect(explain(text)).toContain(expected);
});

/** The definitions, spelled out over all majorities. */
function createChecker(table: VoteTable, ...hidden: CastVote[]) {
  const known = [...table.flatMap((it, acceptor) => (it ? { ...it, acceptor } : [])), ...hidden];
  const majorities = getMajorities(table.length);
  const reportsTo = (ballot: number): number[] => {
    const latest = table.map((_, acceptor) => {
      const own = known.filter((it) => it.acceptor === acceptor && it.ballot < ballot);
      return highestOf(own, range(Math.max(1, own.length))) ?? null;
    });
    return majorities.map((majority) => highestOf(latest, majority)?.ballot ?? 0);
  };
  /** The ballots from which `ballot` could adopt the value, and 0 if it could be free. */
  const sourcesOf = ({ ballot, value }: TableVote): number[] => {
    const reports = reportsTo(ballot);
    return range(ballot).filter(
      (source) => reports.some((it) => it <= source) && (source === 0 || canCarry(source, value)),
    );
  };
  const canCarry = (ballot: number, value: string): boolean =>
    known.some((it) => it.ballot === ballot)
      ? known.some((it) => it.ballot === ballot && it.value === value)
      : sourcesOf({ ballot, value }).length > 0;
  function checkObstacle({ ballot, value, latest, higher }: Obstacle): void {
    expect(table).toContainEqual({ ballot, value });
    expect(
      range(ballot)
        .filter((it) => it === 0 || canCarry(it, value))
        .at(-1),
    ).toBe(latest);
    for (const vote of higher) {
      expect(known).toContainEqual(vote);
      expect(vote.ballot > latest && vote.ballot < ballot && vote.value !== value).toBe(true);
    }
    for (const majority of majorities)
      expect(higher.some(({ acceptor }) => majority.includes(acceptor))).toBe(true);
  }
  return { known, sourcesOf, checkObstacle };
}

function checkConditions(table: VoteTable, reason: Reason): void {
  const { known, sourcesOf, checkObstacle } = createChecker(table);
  const shown = known.filter(({ ballot }) => ballot === reason.ballot).map(({ value }) => value);
  expect(new Set(reason.values)).toEqual(new Set(shown));
  expect(reason.values.length > 1).toBe(reason.kind === 'two-values');
  if ('obstacle' in reason) {
    expect(reason.obstacle.ballot).toBe(reason.ballot);
    expect(reason.obstacle.latest > 0).toBe(reason.kind === 'outranked');
    checkObstacle(reason.obstacle);
  }
  if (reason.kind !== 'conflict') return;
  const { needy, before, attempts } = reason;
  const { value } = needy;
  expect(table).toContainEqual(needy);
  expect(before <= needy.ballot && needy.ballot <= reason.ballot).toBe(true);
  const sources = sourcesOf({ ballot: before, value });
  expect(sources).not.toContain(0);
  for (const vote of known.filter((it) => it.value === value && it.ballot < needy.ballot))
    expect(vote.ballot).toBeLessThan(Math.min(...sources));
  const holders = known.filter(({ ballot }) => ballot >= before);
  expect(new Set(attempts.map(({ hidden }) => hidden))).toEqual(
    new Set(
      sources.flatMap((ballot) => holders.map(({ acceptor }) => ({ ballot, value, acceptor }))),
    ),
  );
  for (const { hidden, obstacle, isContested } of attempts) {
    createChecker(table, hidden).checkObstacle(obstacle);
    expect(obstacle.ballot).toBeLessThanOrEqual(reason.ballot);
    expect(isContested).toBe(sourcesOf(obstacle).join() === `${hidden.ballot}`);
  }
}

test('every reason meets its conditions', async () => {
  const kinds = new Set<string>();
  await fc.assert(
    fc.property(tables(7), (table) => {
      for (const reason of findProofs(table)) {
        checkConditions(table, reason);
        kinds.add(reason.kind);
      }
    }),
    { numRuns: 2000 },
  );
  expect(kinds.size).toBe(4);
});

test('an enumeration of all histories gets stuck by the ballot that a reason names', async () => {
  // Random tables rarely have a conflict, so these are all those with three different ballots.
  const distinct = allTables(3, 6, ['x', 'y', 'z']).filter(
    ([a, b, c]) => a?.value === 'x' && b && c && a.ballot < b.ballot && b.ballot < c.ballot,
  );
  await fc.assert(
    fc.property(tables(5), (table) => {
      const [first] = findProofs(table);
      if (first) expect(enumerate(table).stuckAt).toBeLessThanOrEqual(first.ballot);
    }),
    { numRuns: distinct.length + 100, examples: distinct.map((table) => [table]) },
  );
});

test('exactly the tables that a search of single messages reaches have no reason', () => {
  const unexplained = allTables(3, 3, ['x', 'y']).filter((it) => findProofs(it).length === 0);
  expect(new Set(unexplained.map((it) => formatTable(it)))).toEqual(
    searchMessages(3, 3, ['x', 'y']),
  );
});

test('no reason holds for a table that the real machines reach', async () => {
  const runs = fc.integer({ min: 3, max: 5 }).chain((size) => {
    const round = fc.record({
      value: fc.constantFrom('x', 'y', 'z'),
      promisers: fc.constantFrom(...getMajorities(size)),
      voters: fc.subarray(range(size), { maxLength: size - 2 }),
    });
    return fc.tuple(fc.constant(size), fc.array(round, { minLength: 4, maxLength: 9 }));
  });
  await fc.assert(
    fc.property(runs, ([size, rounds]) => {
      const steps = rounds.flatMap(({ value, promisers, voters }, i): Step[] => [
        { kind: 'prepare', ballot: i + 1, value, to: promisers },
        { kind: 'accept', ballot: i + 1, value, to: voters },
      ]);
      const frames = play(size, steps);
      for (const frame of frames) expect(findProofs(getLatestVotes(size, [frame]))).toEqual([]);
    }),
    { numRuns: scaleCount(500) },
  );
});
