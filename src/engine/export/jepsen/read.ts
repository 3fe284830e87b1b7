import type { HistoryOperation } from '#protocols/api/callHistory';
import { appendPointer, describeJsonValue, ParseError } from '../../scenario/format/parseError.ts';
import { isObject } from '../../scenario/format/primitiveSchemas.ts';
import type { JepsenFunction } from './events.ts';

interface JepsenHistory {
  readonly operations: readonly HistoryOperation[];
  /** They had no effect, so they are not among the operations. */
  readonly failedWrites: readonly HistoryOperation[];
}

export type JepsenParseResult =
  | ({ readonly ok: true } & JepsenHistory)
  | { readonly ok: false; readonly pointer: string; readonly reason: string };

const MAX_EVENTS = 100_000;

/**
 * Parses untrusted Jepsen events on registers, ignoring the nemesis. Never throws. List positions
 * serve as times; recorded timestamps are ignored. Process 0 becomes the client P0.
 */
export function parseJepsenEvents(events: readonly unknown[]): JepsenParseResult {
  try {
    return { ok: true, ...historyIn(events) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return { ok: false, pointer: error.pointer, reason: error.reason };
  }
}

/** The fields of an event that matter here. */
interface Entry {
  readonly pointer: string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly process: number;
  readonly f: JepsenFunction;
  readonly key: string;
  readonly argument: unknown;
  /** Index in the list. */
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
 * The checker compares strings, so a number is labelled if its key also holds the string with the
 * same digits. Appended numbers are left alone, because they become part of a string.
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

/** Ignores case and surrounding whitespace, and accepts numbers written as strings. */
function normalize(given: unknown): unknown {
  if (typeof given !== 'string') return given;
  const word = given.trim().toLowerCase();
  return /^\d{1,15}$/.test(word) ? Number(word) : word;
}

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
const FUNCTIONS = ['read', 'write', 'append', 'cas'] as const;
/** The names in Porcupine's key/value histories, which also have a separate `key`. */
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
 * The value is [key, argument]; without a key there is a single register. The argument of a
 * compare-and-swap is itself a pair.
 */
function splitKeyAndArgument(f: JepsenFunction, value: unknown, pointer: string) {
  const pair = Array.isArray(value) && value.length === 2 ? value : null;
  const isBare = pair === null || (f === 'cas' && !Array.isArray(pair[1]) && pair[1] !== null);
  if (isBare) return { key: '', argument: value };
  return { key: textOf(pair[0], pointer), argument: pair[1] };
}

/** Numbers are converted to decimal strings. */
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
 * Returns null for a failed call. It had no effect and proves nothing, not even that a
 * compare-and-swap compared.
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
