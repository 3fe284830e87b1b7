import type { HistoryOperation } from '#protocols/api/callHistory';
import { appendPointer, describeJsonValue, ParseError } from '../../scenario/format/parseError.ts';
import { isObject } from '../../scenario/format/primitiveSchemas.ts';
import type { JepsenFunction } from './events.ts';

interface JepsenHistory {
  readonly operations: readonly HistoryOperation[];
  /**
   * The writes that the history reports as failed. They had no effect, so they are not in
   * `operations`.
   */
  readonly failedWrites: readonly HistoryOperation[];
}

export type JepsenParseResult =
  | ({ readonly ok: true } & JepsenHistory)
  | { readonly ok: false; readonly pointer: string; readonly reason: string };

const MAX_EVENTS = 100_000;

/**
 * Parses an untrusted Jepsen history of operations on registers. Invalid input gives an error
 * result rather than an exception. Events of the nemesis (Jepsen's fault injector) are ignored. An
 * event's position in the list serves as its time, and recorded timestamps are ignored. Process 0
 * becomes the client P0.
 */
export function parseJepsenEvents(events: readonly unknown[]): JepsenParseResult {
  try {
    return { ok: true, ...historyIn(events) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return { ok: false, pointer: error.pointer, reason: error.reason };
  }
}

/** The fields of a Jepsen event that the linearizability checker needs, after validation. */
interface Entry {
  readonly pointer: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly process: number;
  readonly f: JepsenFunction;
  readonly key: string;
  readonly argument: unknown;
  /** The index of the event in the history, which serves as its time. */
  readonly at: number;
  readonly result: unknown;
}

function historyIn(events: readonly unknown[]): JepsenHistory {
  if (events.length > MAX_EVENTS)
    throw new ParseError('', `expected at most ${MAX_EVENTS} entries`);
  const entries = events.flatMap((raw, i) => entryOf(raw, i) ?? []);
  return pairCallsWithReturns(distinguishNumbers(entries));
}

/**
 * Keeps the number 1 distinct from the string "1", although the linearizability checker compares
 * all values as strings. If a key has both, the number becomes "1 (a number)". Keys that are
 * appended to are left alone, because an appended number becomes part of a string.
 */
function distinguishNumbers(entries: readonly Entry[]): Entry[] {
  const appendedKeys = new Set(entries.flatMap(({ f, key }) => (f === 'append' ? [key] : [])));
  const strings = new Set(
    entries.flatMap(({ key, argument }) =>
      [argument].flat().flatMap((value) => (typeof value === 'string' ? `${value} ${key}` : [])),
    ),
  );
  return entries.map((entry) => {
    const { key, argument } = entry;
    if (appendedKeys.has(key)) return entry;
    const label = (value: unknown) =>
      typeof value === 'number' && strings.has(`${value} ${key}`) ? `${value} (a number)` : value;
    return { ...entry, argument: Array.isArray(argument) ? argument.map(label) : label(argument) };
  });
}

function entryOf(raw: unknown, at: number): Entry | null {
  const pointer = appendPointer('', at);
  if (!isObject(raw))
    throw new ParseError(pointer, `expected an object, found ${describeJsonValue(raw)}`);
  const { value, result } = raw;
  const [process, type, name] = [raw.process, raw.type, raw.f].map(normalize);
  const f = FUNCTION_ALIASES.get(name) ?? name;
  if (process === 'nemesis') return null;
  if (!isCount(process)) throw fieldError(pointer, 'process', 'a whole number from 0', process);
  if (!isOneOf(TYPES, type)) throw fieldError(pointer, 'type', `one of ${TYPES.join(', ')}`, type);
  if (!isOneOf(FUNCTIONS, f)) throw fieldError(pointer, 'f', `one of ${FUNCTIONS.join(', ')}`, f);
  return {
    pointer,
    type,
    process,
    f,
    at,
    result,
    ...(raw.key === undefined || raw.key === null
      ? splitKeyAndArgument(f, value, appendPointer(pointer, 'value'))
      : { key: textOf(raw.key, appendPointer(pointer, 'key')), argument: value }),
  };
}

/**
 * Normalizes a field of a Jepsen event. A string is trimmed and lowercased, and a string of digits
 * becomes a number.
 */
function normalize(given: unknown): unknown {
  if (typeof given !== 'string') return given;
  const word = given.trim().toLowerCase();
  return /^\d{1,15}$/.test(word) ? Number(word) : word;
}

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
const FUNCTIONS = ['read', 'write', 'append', 'cas'] as const;
/**
 * Maps the operation names of Porcupine's key/value histories to Jepsen's names. Those histories
 * also have the key in a separate `key` field.
 */
const FUNCTION_ALIASES = new Map<unknown, JepsenFunction>([
  ['get', 'read'],
  ['put', 'write'],
]);

function isOneOf<T extends string>(names: readonly T[], given: unknown): given is T {
  return (names as readonly unknown[]).includes(given);
}

function isCount(given: unknown): given is number {
  return Number.isSafeInteger(given) && (given as number) >= 0;
}

function fieldError(pointer: string, key: string, expected: string, found: unknown): ParseError {
  return new ParseError(
    appendPointer(pointer, key),
    `expected ${expected}, found ${describeJsonValue(found)}`,
  );
}

/**
 * Splits the `value` of a Jepsen event, which is normally `[key, argument]`. A value without a key
 * refers to a single register, whose key is the empty string. For a compare-and-swap, a flat pair
 * such as `[1, 2]` is read as an argument without a key, because that argument is itself a pair.
 */
function splitKeyAndArgument(f: JepsenFunction, value: unknown, pointer: string) {
  const pair = Array.isArray(value) && value.length === 2 ? value : null;
  const isBare = pair === null || (f === 'cas' && !Array.isArray(pair[1]) && pair[1] !== null);
  if (isBare) return { key: '', argument: value };
  return { key: textOf(pair[0], pointer), argument: pair[1] };
}

/**
 * Returns a key or value from a Jepsen history as a string, converting an integer to decimal
 * digits.
 * @throws ParseError for anything else
 */
function textOf(given: unknown, pointer: string): string {
  if (typeof given === 'string') return given;
  if (Number.isSafeInteger(given)) return String(given);
  throw new ParseError(
    pointer,
    `expected a text or a whole number, found ${describeJsonValue(given)}`,
  );
}

function textOrNull(given: unknown, pointer: string): string | null {
  return given === null || given === undefined ? null : textOf(given, pointer);
}

function pairCallsWithReturns(entries: readonly Entry[]): JepsenHistory {
  const failedWrites: HistoryOperation[] = [];
  const open = new Map<number, { readonly call: Entry; readonly place: number }>();
  const operations: (HistoryOperation | null)[] = [];
  for (const entry of entries) {
    const begun = open.get(entry.process);
    if (entry.type === 'invoke') {
      if (begun) throw new ParseError(entry.pointer, `process ${entry.process} is still calling`);
      open.set(entry.process, { call: entry, place: operations.length });
      operations.push(operationOf(entry, null));
      continue;
    }
    if (!begun) {
      // Jepsen reports this for a process that it could not start.
      if (entry.type === 'info') continue;
      throw new ParseError(entry.pointer, `process ${entry.process} has called nothing`);
    }
    open.delete(entry.process);
    operations[begun.place] = ended(begun.call, entry);
    if (entry.type === 'fail' && entry.f !== 'read')
      failedWrites.push(operationOf(begun.call, null));
  }
  return { operations: operations.filter((operation) => operation !== null), failedWrites };
}

/**
 * Combines an invocation and its outcome into one operation. Returns null if the call failed,
 * because a failed call had no effect and proves nothing about the value. That holds even for a
 * compare-and-swap, which may have failed before comparing.
 */
function ended(call: Entry, end: Entry): HistoryOperation | null {
  if (end.f !== call.f || end.key !== call.key)
    throw new ParseError(end.pointer, 'this result does not match the call that its process made');
  if (end.type === 'fail') return null;
  return operationOf(call, end.type === 'info' ? null : end);
}

function operationOf(call: Entry, end: Entry | null): HistoryOperation {
  const { process, key, argument, f } = call;
  const place = appendPointer(call.pointer, 'value');
  const timed = {
    client: `P${process}`,
    key,
    call: call.at,
    return: end?.at ?? null,
  };
  switch (f) {
    case 'read': {
      const result = end ? textOrNull(end.argument, appendPointer(end.pointer, 'value')) : null;
      return { ...timed, op: 'get', result };
    }
    case 'write':
      return { ...timed, op: 'put', value: textOf(argument, place) };
    case 'append': {
      const result = end ? textOrNull(end.result, appendPointer(end.pointer, 'result')) : null;
      return { ...timed, op: 'append', value: textOf(argument, place), result };
    }
    case 'cas':
      return {
        ...timed,
        op: 'cas',
        value: swapOf(argument, place),
        ...(end && { result: true }),
      };
  }
}

function swapOf(argument: unknown, pointer: string): readonly [string | null, string] {
  if (!Array.isArray(argument) || argument.length !== 2)
    throw new ParseError(pointer, `expected [expected, new], found ${describeJsonValue(argument)}`);
  return [textOrNull(argument[0], pointer), textOf(argument[1], pointer)];
}
