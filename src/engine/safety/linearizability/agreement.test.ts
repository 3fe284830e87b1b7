import { describe, expect, test } from 'vitest';
import { type HistoryOperation, isFailedCas } from '#protocols/api/callHistory';
import {
  createTestRandom,
  generateHistory,
  get,
  type HistoryShape,
  put,
  type TestRandom,
  tamperWithHistory,
} from '#testing/engine/safety/histories.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import {
  findOrderError,
  findPartialOrderError,
  getRealTimeOrder,
  isLinearizableByBruteForce,
} from './bruteForce.testkit.ts';
import { checkLinearizability, type LinearizabilityResult } from './check.ts';

const HISTORIES = scaleCount(20_000);

/** Some of the appends return the key's new value. */
const APPENDS = { kinds: ['append', 'append', 'append', 'put', 'cas', 'get'], told: 50 } as const;

/** Operations of a few clients on one or two keys, either genuine or slightly tampered with. */
function historyOf(random: TestRandom, operations: number): HistoryOperation[] {
  const shape: HistoryShape = {
    operations,
    clients: random.between(1, 6),
    keys: random.between(1, 2),
    pending: random.oneOf([0, 20, 50]),
    values: random.oneOf([['a'], ['a', 'b'], ['', 'a', 'b'], ['a', 'b', 'ab']]),
    ...random.oneOf([{}, APPENDS, { ...APPENDS, told: 100 }]),
  };
  let history = generateHistory(random, shape);
  for (let times = random.between(0, 3); times > 0; times--)
    history = tamperWithHistory(random, history);
  return history;
}

/** Up to seven operations. */
function smallHistory(seed: number): HistoryOperation[] {
  const random = createTestRandom(seed);
  return historyOf(random, random.between(1, 7));
}

/** Two or three clients that call without pausing, with a very coarse clock. */
function crowded(random: TestRandom): HistoryOperation[] {
  const clients = random.between(2, 3);
  return Array.from({ length: clients }, (_, i) => `C${i + 1}`).flatMap((client) => {
    let now = 0;
    return Array.from({ length: 6 / clients }, () => {
      const at = [now, now + random.oneOf([0, 0, 1])] as const;
      now = at[1];
      const key = random.oneOf(['x', 'y']);
      return random.happens(50)
        ? put(client, key, 'a', at)
        : get(client, key, random.oneOf([null, null, 'a']), at);
    });
  });
}

/**
 * Whether an operation was still open when `last` returned. On ties, a client that immediately
 * called again returned first.
 */
function openAt(
  history: readonly HistoryOperation[],
  last: HistoryOperation,
): (it: HistoryOperation) => boolean {
  const end = last.return as number;
  const precedes = getRealTimeOrder(history);
  const callsAgain = (it: HistoryOperation) =>
    history.some((next) => next.key === it.key && next.call === end && precedes(it, next));
  return (it) => {
    if (it.return === null || it.return > end) return true;
    if (it.return < end || it === last || precedes(it, last)) return false;
    if (precedes(last, it)) return true;
    if (callsAgain(it) !== callsAgain(last)) return callsAgain(last);
    if (it.call !== last.call) return it.call > last.call;
    return history.indexOf(it) > history.indexOf(last);
  };
}

/**
 * Whether the key of `last` was linearizable when it returned, optionally treating `last` as
 * pending.
 */
function hadOrder(
  history: readonly HistoryOperation[],
  last: HistoryOperation,
  isLeftOpen: boolean,
): boolean {
  const precedes = getRealTimeOrder(history);
  const isOpen = openAt(history, last);
  const part = history.filter((it) => it.key === last.key && it.call <= (last.return as number));
  const open = part.filter((it) => isOpen(it) || (isLeftOpen && it === last));
  const begun = part.filter((it) => !open.some((other) => precedes(other, it)));
  const known = new Map(
    begun
      .filter((it) => !open.includes(it) || !isFailedCas(it))
      .map((it) => [open.includes(it) ? { ...it, return: null } : it, it]),
  );
  return isLinearizableByBruteForce(
    [...known.keys()],
    (a, b) => a.return !== null && precedes(a, known.get(b) as HistoryOperation),
  );
}

function faultOfAnswer(
  history: readonly HistoryOperation[],
  answer: LinearizabilityResult,
): string | null {
  if (answer.verdict === 'unknown') return 'a small history is no reason to give up';
  if ((answer.verdict === 'linearizable') !== isLinearizableByBruteForce(history))
    return `not ${answer.verdict}`;
  if (answer.verdict === 'linearizable') return findOrderError(history, answer.order);
  const last = history[answer.stuck] as HistoryOperation;
  if (isSound(history, last.key)) return null;
  if (hadOrder(history, last, false)) return 'the history had an order then';
  if (!hadOrder(history, last, true)) return 'the history had no order before';
  return findPartialOrderError(historyBefore(history, last), answer.prefix);
}

/** Whether a key is linearizable on its own. */
function isSound(history: readonly HistoryOperation[], key: string): boolean {
  return isLinearizableByBruteForce(
    history.filter((it) => it.key === key),
    getRealTimeOrder(history),
  );
}

/** Removes the results of appends that returned with `last` or later. */
function historyBefore(
  history: readonly HistoryOperation[],
  last: HistoryOperation,
): HistoryOperation[] {
  const isOpen = openAt(history, last);
  return history.map((it) =>
    it.op === 'append' && (it === last || isOpen(it)) ? { ...it, result: null } : it,
  );
}

describe('the checker and the definition', () => {
  test(`agree on ${HISTORIES} small histories, with a valid explanation each time`, {
    tags: ['slow'],
  }, () => {
    const counts = { linearizable: 0, 'not linearizable': 0, unknown: 0 };
    const faults: unknown[] = [];
    for (let seed = 0; seed < HISTORIES && faults.length < 3; seed++) {
      const history = smallHistory(seed);
      const answer = checkLinearizability(history);
      counts[answer.verdict]++;
      const fault = faultOfAnswer(history, answer);
      if (fault !== null) faults.push({ seed, fault, history, answer });
    }
    expect(faults).toEqual([]);
    expect(counts.linearizable).toBeGreaterThan(HISTORIES / 4);
    expect(counts['not linearizable']).toBeGreaterThan(HISTORIES / 4);
  });

  test('agree when calls share a few timestamps and each key is linearizable on its own', {
    tags: ['slow'],
  }, () => {
    const mismatches: unknown[] = [];
    let [together, apart] = [0, 0];
    for (let seed = 0; seed < 4_000; seed++) {
      const random = createTestRandom(seed);
      const history = crowded(random);
      const answer = checkLinearizability(history);
      const fault = faultOfAnswer(history, answer);
      if (fault !== null) mismatches.push({ seed, fault });
      if (answer.verdict === 'linearizable') together++;
      else if (['x', 'y'].every((key) => isSound(history, key))) apart++;
    }
    expect(mismatches.slice(0, 3)).toEqual([]);
    expect(together).toBeGreaterThan(1_000);
    expect(apart).toBeGreaterThan(20);
  });

  testCases('agree on which pending operations can be omitted', 3000, (count) => {
    let needed = 0;
    for (let seed = 0; seed < count; seed++) {
      const history = smallHistory(seed);
      const answer = checkLinearizability(history);
      if (answer.verdict !== 'linearizable') continue;
      const pending = answer.order.filter((it) => history[it.operation]?.return === null);
      needed += pending.length;
      for (const place of pending) {
        expect(
          findOrderError(
            history,
            answer.order.filter((it) => it !== place),
          ),
        ).not.toBeNull();
      }
    }
    expect(needed).toBeGreaterThan(count / 60);
  });

  test('agree on longer histories, whose set of placed operations no longer fits a word', {
    tags: ['slow'],
  }, () => {
    const counts = { linearizable: 0, 'not linearizable': 0, unknown: 0 };
    const mismatches: number[] = [];
    for (let seed = 0; seed < 600; seed++) {
      const random = createTestRandom(seed);
      const history = historyOf(random, random.between(8, 24));
      const { verdict } = checkLinearizability(history);
      counts[verdict]++;
      if (
        (verdict === 'linearizable') !==
        isLinearizableByBruteForce(history, undefined, new Set())
      )
        mismatches.push(seed);
    }
    expect(mismatches).toEqual([]);
    expect(counts.linearizable).toBeGreaterThan(120);
    expect(counts['not linearizable']).toBeGreaterThan(120);
  });
});
