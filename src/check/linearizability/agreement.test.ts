import { describe, expect, test } from 'vitest';
import { faultOf, faultOfPart, hasOrder, realTimeOf } from './bruteForce.testkit';
import { type Answer, checkHistory } from './check';
import {
  createDice,
  type Dice,
  executed,
  get,
  put,
  type Shape,
  tampered,
} from './histories.testkit';
import { failedToSwap, type Operation } from './history';

const HISTORIES = 20_000;

/** Some of them tell the key's new text. */
const APPENDS = { kinds: ['append', 'append', 'append', 'put', 'cas', 'get'], told: 50 } as const;

/** Operations of few clients on one or two keys, as they happened or with a few things changed. */
function historyOf(dice: Dice, operations: number): Operation[] {
  const shape: Shape = {
    operations,
    clients: dice.between(1, 6),
    keys: dice.between(1, 2),
    pending: dice.oneOf([0, 20, 50]),
    values: dice.oneOf([['a'], ['a', 'b'], ['', 'a', 'b'], ['a', 'b', 'ab']]),
    ...dice.oneOf([{}, APPENDS, { ...APPENDS, told: 100 }]),
  };
  let history = executed(dice, shape);
  for (let times = dice.between(0, 3); times > 0; times--) history = tampered(dice, history);
  return history;
}

/** Up to seven operations. */
function smallHistory(seed: number): Operation[] {
  const dice = createDice(seed);
  return historyOf(dice, dice.between(1, 7));
}

/** Two or three clients that call without a pause, by a clock that hardly moves. */
function crowded(dice: Dice): Operation[] {
  const clients = dice.between(2, 3);
  return Array.from({ length: clients }, (_, i) => `C${i + 1}`).flatMap((client) => {
    let now = 0;
    return Array.from({ length: 6 / clients }, () => {
      const at = [now, now + dice.oneOf([0, 0, 1])] as const;
      now = at[1];
      const key = dice.oneOf(['x', 'y']);
      return dice.happens(50)
        ? put(client, key, 'a', at)
        : get(client, key, dice.oneOf([null, null, 'a']), at);
    });
  });
}

/** Whether an operation was still open when `last` returned; of one moment, who called again in it returned first. */
function openAt(history: readonly Operation[], last: Operation): (it: Operation) => boolean {
  const end = last.return as number;
  const precedes = realTimeOf(history);
  const callsAgain = (it: Operation) =>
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

/** Whether the key of `last` had an order as far as it was known when that returned, itself left open if so wished. */
function hadOrder(history: readonly Operation[], last: Operation, isLeftOpen: boolean): boolean {
  const precedes = realTimeOf(history);
  const isOpen = openAt(history, last);
  const part = history.filter((it) => it.key === last.key && it.call <= (last.return as number));
  const open = part.filter((it) => isOpen(it) || (isLeftOpen && it === last));
  const begun = part.filter((it) => !open.some((other) => precedes(other, it)));
  const known = new Map(
    begun
      .filter((it) => !open.includes(it) || !failedToSwap(it))
      .map((it) => [open.includes(it) ? { ...it, return: null } : it, it]),
  );
  return hasOrder(
    [...known.keys()],
    (a, b) => a.return !== null && precedes(a, known.get(b) as Operation),
  );
}

function faultOfAnswer(history: readonly Operation[], answer: Answer): string | null {
  if (answer.verdict === 'unknown') return 'a small history is no reason to give up';
  if ((answer.verdict === 'linearizable') !== hasOrder(history)) return `not ${answer.verdict}`;
  if (answer.verdict === 'linearizable') return faultOf(history, answer.order);
  const last = history[answer.stuck] as Operation;
  if (isSound(history, last.key)) return null;
  if (hadOrder(history, last, false)) return 'the history had an order then';
  if (!hadOrder(history, last, true)) return 'the history had no order before';
  return faultOfPart(asToldBefore(history, last), answer.prefix);
}

/** Whether a key has an order by itself. */
function isSound(history: readonly Operation[], key: string): boolean {
  return hasOrder(
    history.filter((it) => it.key === key),
    realTimeOf(history),
  );
}

/** The history without what appends told at the return of `last` or later. */
function asToldBefore(history: readonly Operation[], last: Operation): Operation[] {
  const isOpen = openAt(history, last);
  return history.map((it) =>
    it.op === 'append' && (it === last || isOpen(it)) ? { ...it, result: null } : it,
  );
}

describe('the checker and the definition', () => {
  test(`agree on ${HISTORIES} small histories, with a true reason each time`, {
    tags: ['slow'],
  }, () => {
    const counts = { linearizable: 0, 'not linearizable': 0, unknown: 0 };
    const faults: unknown[] = [];
    for (let seed = 0; seed < HISTORIES && faults.length < 3; seed++) {
      const history = smallHistory(seed);
      const answer = checkHistory(history);
      counts[answer.verdict]++;
      const fault = faultOfAnswer(history, answer);
      if (fault !== null) faults.push({ seed, fault, history, answer });
    }
    expect(faults).toEqual([]);
    expect(counts.linearizable).toBeGreaterThan(HISTORIES / 4);
    expect(counts['not linearizable']).toBeGreaterThan(HISTORIES / 4);
  });

  test('agree where all calls fall into a few moments, and keys are sound one by one', () => {
    const wrong: unknown[] = [];
    let [together, apart] = [0, 0];
    for (let seed = 0; seed < 4_000; seed++) {
      const dice = createDice(seed);
      const history = crowded(dice);
      const answer = checkHistory(history);
      const fault = faultOfAnswer(history, answer);
      if (fault !== null) wrong.push({ seed, fault });
      if (answer.verdict === 'linearizable') together++;
      else if (['x', 'y'].every((key) => isSound(history, key))) apart++;
    }
    expect(wrong.slice(0, 3)).toEqual([]);
    expect(together).toBeGreaterThan(1_000);
    expect(apart).toBeGreaterThan(20);
  });

  test('agree on what could do without its pending operations', () => {
    let needed = 0;
    for (let seed = 0; seed < 3000; seed++) {
      const history = smallHistory(seed);
      const answer = checkHistory(history);
      if (answer.verdict !== 'linearizable') continue;
      const pending = answer.order.filter((it) => history[it.operation]?.return === null);
      needed += pending.length;
      for (const place of pending) {
        expect(
          faultOf(
            history,
            answer.order.filter((it) => it !== place),
          ),
        ).not.toBeNull();
      }
    }
    expect(needed).toBeGreaterThan(50);
  });

  test('agree on longer histories, whose set of placed operations no longer fits a word', () => {
    const counts = { linearizable: 0, 'not linearizable': 0, unknown: 0 };
    const wrong: number[] = [];
    for (let seed = 0; seed < 600; seed++) {
      const dice = createDice(seed);
      const history = historyOf(dice, dice.between(8, 24));
      const { verdict } = checkHistory(history);
      counts[verdict]++;
      if ((verdict === 'linearizable') !== hasOrder(history, undefined, new Set()))
        wrong.push(seed);
    }
    expect(wrong).toEqual([]);
    expect(counts.linearizable).toBeGreaterThan(120);
    expect(counts['not linearizable']).toBeGreaterThan(120);
  });
});
