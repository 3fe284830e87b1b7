import { describe, expect, test } from 'vitest';
import {
  getSearchCounts,
  runModelSearch,
  runSystemSearch,
} from '#testing/engine/safety/searches.testkit';
import { abdRegister } from './models/abdRegister.testkit.ts';
import {
  type AbstractPaxosConfig,
  abstractPaxos,
  type Mutant,
} from './models/abstractPaxos.testkit.ts';
import { paxosRegister, paxosRegisterWithIgnores } from './models/paxosRegister.testkit.ts';
import { isLinearizable } from './models/registerHistory.testkit.ts';
import { singleCopyRegister } from './models/singleCopyRegister.testkit.ts';
import { twoPhaseCommit } from './models/twoPhaseCommit.testkit.ts';
import { votingModel } from './models/voting.testkit.ts';
import type { SearchResult } from './result.ts';

// Tests the explorer against state counts published by the TLA⁺ examples and Stateright, or agreed
// on by independent programs.

function expectExhausted(result: SearchResult<unknown>, expected: readonly number[]): void {
  expect(result).toMatchObject({ verdict: 'exhausted', bounds: [], isComplete: true, path: null });
  expect(getSearchCounts(result)).toEqual(expected);
}

/** Acceptors, ballots, values. */
type Size = readonly [number, number, number];

const sized = ([acceptors, ballots, values]: Size, rest: Partial<AbstractPaxosConfig> = {}) =>
  abstractPaxos({ acceptors, ballots, values, ...rest });

describe('abstract Paxos with a growing set of messages', () => {
  test.each<[size: Size, expected: number[]]>([
    [
      [1, 2, 1],
      [25, 82, 9],
    ],
    [
      [3, 2, 2],
      [3_921, 23_563, 17],
    ],
    [
      [3, 1, 1],
      [41, 168, 9],
    ],
    [
      [3, 1, 2],
      [73, 314, 9],
    ],
    [
      [3, 2, 1],
      [1_681, 9_903, 17],
    ],
    [
      [3, 2, 3],
      [6_801, 41_311, 17],
    ],
    [
      [5, 1, 1],
      [545, 3_626, 13],
    ],
  ])('acceptors, ballots, values %j', (size, expected) => {
    expectExhausted(runModelSearch(sized(size)), expected);
  });

  test.each<[size: Size, expected: number[]]>([
    [
      [3, 3, 1],
      [68_921, 497_494, 25],
    ],
    [
      [3, 3, 2],
      [185_369, 1_361_380, 25],
    ],
  ])('acceptors, ballots, values %j', { tags: ['soak'] }, (size, expected) => {
    expectExhausted(runModelSearch(sized(size)), expected);
  });

  test('with symmetry, 3 acceptors, 2 ballots, 2 values', () => {
    const result = runModelSearch(sized([3, 2, 2], { isSymmetric: true }));
    expect(result).toMatchObject({ verdict: 'exhausted', states: 443 });
  });

  test('with symmetry, 3 acceptors, 3 ballots, 2 values', { tags: ['soak'] }, () => {
    const result = runModelSearch(sized([3, 3, 2], { isSymmetric: true }));
    expect(result).toMatchObject({ verdict: 'exhausted', states: 17_153 });
  });

  test.each<[mutant: Mutant, ballots: number, steps: number]>([
    ['proposer ignores votes', 2, 12],
    ['acceptor hides its vote', 2, 12],
    ['acceptor votes in any ballot', 2, 12],
    ['acceptor forgets its promise', 2, 12],
    ['two proposals in a ballot', 2, 9],
    ['one is a quorum', 2, 8],
    ['proposer adopts the lowest', 3, 17],
  ])('mutant "%s" (%d ballots) breaks agreement in %d steps', (mutant, ballots, steps) => {
    const result = runModelSearch(sized([3, ballots, 2], { mutant }));
    expect(result).toMatchObject({
      verdict: 'violation',
      property: 'agreement',
      isShortest: true,
      isComplete: false,
    });
    expect(result.path).toHaveLength(steps);
  });
});

test('Paxos with a decision, with symmetry', () => {
  const model = sized([4, 2, 3], { decides: true, isSymmetric: true });
  expectExhausted(runModelSearch(model), [1_207, 13_290, 22]);
});

describe('voting', () => {
  test('3 acceptors, 2 ballots, with symmetry', () => {
    const model = votingModel({ acceptors: 3, ballots: 2, values: 2, isSymmetric: true });
    expectExhausted(runModelSearch(model), [77, 451, 11]);
  });

  test('3 acceptors, 3 ballots', () => {
    const model = votingModel({ acceptors: 3, ballots: 3, values: 2 });
    expectExhausted(runModelSearch(model), [6_752, 41_017, 16]);
  });
});

describe('the Paxos register', () => {
  test.each([
    [1, [265, 482, 14]],
    [2, [16_668, 32_971, 21]],
  ])('3 servers, %d clients', (clients, expected) => {
    const result = runSystemSearch(paxosRegister(3, clients));
    expectExhausted(result, expected);
    expect(result.coverage.facts.decided).toBeGreaterThan(0);
  });
});

describe('the Paxos register with ignored messages removed', () => {
  test.each([
    [3, 2, 6_038],
    [5, 1, 9_961],
  ])('%d servers, %d clients', (servers, clients, states) => {
    const result = runSystemSearch(paxosRegisterWithIgnores(servers, clients));
    expect(result).toMatchObject({ verdict: 'exhausted', states });
  });

  test('3 servers, 3 clients', { tags: ['soak'] }, () => {
    const result = runSystemSearch(paxosRegisterWithIgnores(3, 3));
    expect(result).toMatchObject({ verdict: 'exhausted', states: 280_499 });
  });
});

describe('registers checked by their history', () => {
  test('one server', () => {
    expectExhausted(runSystemSearch(singleCopyRegister(1, 2)), [93, 121, 9]);
  });

  test('two servers: not linearizable after four deliveries', () => {
    const result = runSystemSearch(singleCopyRegister(2, 2));
    expect(result).toMatchObject({ verdict: 'violation', property: 'linearizable' });
    expect(result.path?.map((it) => it.type === 'deliver' && it.message.type)).toEqual([
      'put',
      'putOk',
      'get',
      'getOk',
    ]);
  });

  test('two servers to the end: 20 of 62 states are not linearizable', () => {
    const system = singleCopyRegister(2, 2);
    const result = runSystemSearch({
      ...system,
      watch: (ghost, it) => ({ ghost: system.watch?.(ghost, it).ghost ?? ghost, broken: null }),
      facts: (_nodes, ghost) => (isLinearizable(ghost) ? [] : ['not linearizable']),
    });
    expect(result).toMatchObject({ verdict: 'exhausted', states: 62 });
    expect(result.coverage.facts).toEqual({ 'not linearizable': 20 });
  });

  test('two servers and majorities', () => {
    expectExhausted(runSystemSearch(abdRegister(2, 2)), [544, 875, 25]);
  });
});

describe('two-phase commit', () => {
  test.each([
    [3, [288, 1_146, 11]],
    [5, [8_832, 58_146, 17]],
  ])('%d resource managers', (managers, expected) => {
    expectExhausted(runModelSearch(twoPhaseCommit(managers)), expected);
  });
});
