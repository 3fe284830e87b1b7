import { keyedHash, randomIntBetween } from '#lib/random';
import type {
  AppendOperation,
  CasOperation,
  GetOperation,
  HistoryOperation,
  PutOperation,
} from '#protocols/api/callHistory';

/** A seeded random generator for tests. */
export interface TestRandom {
  between(low: number, high: number): number;
  oneOf<T>(items: readonly T[]): T;
  happens(percent: number): boolean;
}

export function createTestRandom(seed: number): TestRandom {
  let count = 0;
  const between = (low: number, high: number) =>
    randomIntBetween(keyedHash(seed, count++), low, high);
  return {
    between,
    oneOf: <T>(items: readonly T[]) => items[between(0, items.length - 1)] as T,
    happens: (percent) => between(1, 100) <= percent,
  };
}

type Interval = readonly [call: number, end: number | null];

/**
 * Builds a Put for a hand-written history, as in `put('C1', 'x', '1', [0, 2])`. The last argument
 * holds the times of the call and the return.
 */
export function put(client: string, key: string, value: string, at: Interval): PutOperation {
  return { client, op: 'put', key, value, call: at[0], return: at[1] };
}

export function append(
  client: string,
  key: string,
  value: string,
  at: Interval,
  result: string | null = null,
): AppendOperation {
  return { client, op: 'append', key, value, result, call: at[0], return: at[1] };
}

export function get(
  client: string,
  key: string,
  result: string | null,
  at: Interval,
): GetOperation {
  return { client, op: 'get', key, result, call: at[0], return: at[1] };
}

export function cas(
  client: string,
  key: string,
  value: readonly [string | null, string],
  result: boolean,
  at: Interval,
): CasOperation {
  return { client, op: 'cas', key, value, result, call: at[0], return: at[1] };
}

export interface HistoryShape {
  readonly operations: number;
  readonly clients: number;
  readonly keys: number;
  /** The percentage of calls whose reply is lost. */
  readonly pending: number;
  /**
   * The values from which operations pick at random, or null to give each operation a unique value.
   */
  readonly values: readonly string[] | null;
  /** The kinds of operation to pick from at random. By default, all kinds occur. */
  readonly kinds?: readonly HistoryOperation['op'][];
  /** The percentage of appends that return the key's new value. The default is 0. */
  readonly told?: number;
}

const SOME_OF_EACH: readonly HistoryOperation['op'][] = [
  'put',
  'put',
  'append',
  'cas',
  'get',
  'get',
  'get',
];

/**
 * Generates a linearizable history. Each client calls sequentially, often at the instant of its
 * last reply. Each call takes effect at one instant within its interval (or possibly never, if its
 * reply is lost) and returns what the register held then.
 */
export function generateHistory(random: TestRandom, shape: HistoryShape): HistoryOperation[] {
  const asked = Array.from({ length: shape.operations }, (_, index) => ask(random, shape, index));
  const free = new Map<string, number>();
  const effects = asked.map((operation, index) => {
    const call = (free.get(operation.client) ?? 0) + random.between(0, 3);
    const effect = call + random.between(0, 6);
    const end = effect + random.between(0, 6);
    free.set(operation.client, end + random.between(0, 1));
    const lost = random.happens(shape.pending);
    const happened = !lost || random.happens(50);
    asked[index] = { ...operation, call, return: lost ? null : end };
    return { index, effect, happened };
  });
  const registers = new Map<string, string | null>();
  for (const { index } of effects.filter((it) => it.happened).sort((a, b) => a.effect - b.effect)) {
    const answer = answered(asked[index] as HistoryOperation, registers);
    const reportsResult = answer.op !== 'append' || random.happens(shape.told ?? 0);
    asked[index] = reportsResult ? answer : { ...answer, result: null };
  }
  return asked;
}

function ask(
  random: TestRandom,
  { clients, keys, values, kinds = SOME_OF_EACH }: HistoryShape,
  index: number,
): HistoryOperation {
  const value = () => (values === null ? `${index}.` : random.oneOf(values));
  // With unique values, guess one that was put earlier, perhaps on this key.
  const guess = () => (values === null ? `${random.between(0, index)}.` : random.oneOf(values));
  const call = {
    client: `C${random.between(1, clients)}`,
    key: `k${random.between(1, keys)}`,
    call: 0,
    return: null,
  };
  const op = random.oneOf(kinds);
  if (op === 'cas') return { ...call, op, value: [guess(), value()] };
  return op === 'get' ? { ...call, op } : { ...call, op, value: value() };
}

function answered(
  operation: HistoryOperation,
  registers: Map<string, string | null>,
): HistoryOperation {
  const { key } = operation;
  const held = registers.get(key) ?? null;
  if (operation.op === 'get') return { ...operation, result: held };
  if (operation.op === 'put') registers.set(key, operation.value);
  if (operation.op === 'append') {
    registers.set(key, (held ?? '') + operation.value);
    return { ...operation, result: registers.get(key) ?? null };
  }
  if (operation.op !== 'cas') return operation;
  const swaps = held === operation.value[0];
  if (swaps) registers.set(key, operation.value[1]);
  return { ...operation, result: swaps };
}

/**
 * Returns a copy of the history in which one random operation has a different result or different
 * times.
 */
export function tamperWithHistory(
  random: TestRandom,
  history: readonly HistoryOperation[],
): HistoryOperation[] {
  const index = random.between(0, history.length - 1);
  const changed = [...history];
  changed[index] = tamper(random, history[index] as HistoryOperation);
  return changed;
}

function tamper(random: TestRandom, operation: HistoryOperation): HistoryOperation {
  const reportsResult = operation.op === 'append' && typeof operation.result === 'string';
  if (operation.op === 'get' || (reportsResult && random.happens(50))) {
    return { ...operation, result: random.oneOf([null, '', 'a', 'b', 'ab', 'ba', 'aa']) };
  }
  if (operation.op === 'cas') return { ...operation, result: operation.result !== true };
  return { ...operation, call: 0, return: random.between(0, 3) };
}
