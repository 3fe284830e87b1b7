import { describe, expect, test } from 'vitest';
import type { HistoryOperation } from '#protocols/api/callHistory';
import {
  append,
  cas,
  createTestRandom,
  generateHistory,
  get,
  type HistoryShape,
  put,
} from '#testing/engine/safety/histories.testkit';
import { findPartialOrderError } from './bruteForce.testkit.ts';
import { checkLinearizability } from './check.ts';

/** Checks with a small step budget, so a search that backtracks much gives "unknown". */
function checkWithStepLimit(history: readonly HistoryOperation[]) {
  return checkLinearizability(history, { steps: 30 * history.length });
}

const THOUSAND: HistoryShape = {
  operations: 1000,
  clients: 30,
  keys: 10,
  pending: 5,
  values: null,
};

describe('a thousand calls over ten keys', () => {
  test.each<[name: string, shape: HistoryShape]>([
    ['distinct values', THOUSAND],
    ['few values', { ...THOUSAND, values: ['a', 'b', 'c'] }],
    ['many lost answers', { ...THOUSAND, pending: 15 }],
    ['five clients', { ...THOUSAND, clients: 5 }],
    ['a hundred clients', { ...THOUSAND, clients: 100 }],
    ['appends that tell the new text', { ...THOUSAND, kinds: ['append'], told: 100 }],
  ])('that happened: %s', (_name, shape) => {
    for (let seed = 1; seed <= 5; seed++) {
      const history = generateHistory(createTestRandom(seed), shape);
      const answer = checkWithStepLimit(history);
      expect(answer.verdict).toBe('linearizable');
      if (answer.verdict !== 'linearizable') continue;
      expect(findPartialOrderError(history, answer.order)).toBeNull();
    }
  });

  test('one of whose answers is wrong', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const history = generateHistory(createTestRandom(seed), THOUSAND);
      const at = history.findLastIndex((it) => it.op === 'get' && it.return !== null);
      history[at] = { ...(history[at] as HistoryOperation & { op: 'get' }), result: 'never put' };
      const answer = checkWithStepLimit(history);
      expect(answer).toMatchObject({ verdict: 'not linearizable', stuck: at });
    }
  });
});

describe('a long history', () => {
  const LENGTH = 10_000;
  const indices = Array.from({ length: LENGTH }, (_, i) => i);

  test('of one key', () => {
    const shape = { ...THOUSAND, operations: LENGTH, clients: 8, keys: 1, pending: 0 };
    const answer = checkWithStepLimit(generateHistory(createTestRandom(1), shape));
    expect(answer.verdict).toBe('linearizable');
  });

  test('of appends by ten clients at once, settled by one get at the end', () => {
    const result = indices.map((i) => `${i ^ 3} `).join('');
    const appends = indices.map((i) => append(`C${i % 10}`, 'x', `${i} `, [i, i + 9]));
    const answer = checkWithStepLimit([...appends, get('C0', 'x', result, [20_000, 20_001])]);
    expect(answer.verdict).toBe('linearizable');
  });

  describe('of appends that return the new value, by ten clients at once', () => {
    const appends = indices.slice(0, 2000).map((i) => {
      const appendedValues = indices.slice(0, (i ^ 3) + 1).map((k) => `${k ^ 3} `);
      return append(`C${i % 10}`, 'x', `${i} `, [i, i + 9], appendedValues.join(''));
    });

    test('and get the correct verdict', () => {
      const answer = checkWithStepLimit(appends);
      expect(answer.verdict).toBe('linearizable');
    });

    test('and one of them does not', () => {
      const lie = {
        ...(appends[1990] as HistoryOperation & { op: 'append' }),
        result: '0 1 1990 ',
      };
      const answer = checkWithStepLimit(appends.with(1990, lie));
      expect(answer).toMatchObject({ verdict: 'not linearizable', stuck: 1990 });
    });
  });

  test('of appends that nobody reads', () => {
    const appends = indices.map((i) => append(`C${i % 10}`, 'x', `value ${i} `, [i, i + 9]));
    const answer = checkWithStepLimit(appends);
    expect(answer.verdict).toBe('linearizable');
  });

  test('of calls that all overlap', () => {
    const puts = indices.slice(0, 300).map((i) => put(`C${i}`, 'x', `${i}`, [0, 10]));
    const history = [...puts, get('C0', 'x', '7', [11, 12])];
    const answer = checkLinearizability(history, { steps: puts.length ** 2 });
    expect(answer.verdict).toBe('linearizable');
  });
});

/**
 * Overlapping swaps, one per edge of a graph, so that a valid order is an Euler path. None exists,
 * because node a has two more outgoing than incoming edges, but no single edge shows that.
 */
function hardHistory(): HistoryOperation[] {
  const nodes = [...'abcdefg'];
  const edges = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => [from, to]));
  const all = [...edges, ['a', 'b'], ['a', 'c']] as [string, string][];
  const swaps = all.map((edge, i) => cas(`C${i}`, 'x', edge, true, [2, 9]));
  return [put('C0', 'x', 'a', [0, 1]), ...swaps];
}

describe('a hard history', () => {
  test('is unknown when its steps are used up', () => {
    const answer = checkLinearizability(hardHistory(), { steps: 50_000 });
    expect(answer).toEqual({ verdict: 'unknown', key: 'x', ranOutOf: 'steps' });
  });

  test('is unknown when its memory is used up', () => {
    const answer = checkLinearizability(hardHistory(), { bytes: 2_000_000 });
    expect(answer).toEqual({ verdict: 'unknown', key: 'x', ranOutOf: 'memory' });
  });

  test('is unknown soon after its time is used up', () => {
    let looks = 0;
    const isOutOfTime = () => ++looks > 100;
    const answer = checkLinearizability(hardHistory(), {
      steps: Number.POSITIVE_INFINITY,
      isOutOfTime,
    });
    expect(answer).toEqual({ verdict: 'unknown', key: 'x', ranOutOf: 'time' });
    expect(looks).toBeLessThan(110);
  });

  test('does not hide the violation of another key', () => {
    const history = [...hardHistory(), get('C9', 'y', 'never put', [0, 1])];
    expect(checkLinearizability(history, { steps: 50_000 })).toMatchObject({
      verdict: 'not linearizable',
      key: 'y',
    });
  });
});
