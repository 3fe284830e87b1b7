import { describeJsonValue } from '#engine/scenario/format/parseError';
import type { HistoryOperation } from '#protocols/api/callHistory';
import type { LogEntry } from '../lines/logEntries.ts';

type Fields = LogEntry['fields'];

export type CallsParseResult =
  | { readonly ok: true; readonly operations: readonly HistoryOperation[] }
  | { readonly ok: false; readonly reason: string };

/** Parses one call per object, in the format of `docs/commands.md`. Unknown keys are ignored. */
export function parseCalls(entries: readonly LogEntry[]): CallsParseResult {
  const operations: HistoryOperation[] = [];
  const since = originOf(entries);
  for (const { fields, line } of entries) {
    const operation = operationOf(fields, since);
    if (typeof operation === 'string') return { ok: false, reason: `line ${line}: ${operation}` };
    operations.push(operation);
  }
  return { ok: true, operations };
}

const REQUIRED = ['client', 'op', 'key', 'call', 'return'];

function operationOf(fields: Fields, since: bigint): HistoryOperation | string {
  for (const key of REQUIRED) if (!fields.has(key)) return `missing "${key}"`;
  const client = textOf(fields.get('client'));
  if (client === null) return fieldError(fields, 'client', 'a text');
  const key = textOf(fields.get('key'));
  if (key === null) return fieldError(fields, 'key', 'a text');
  const call = timeOf(fields.get('call'), since);
  if (call === null) return timeError(fields, 'call', 'a whole number');
  const end = fields.get('return') === null ? null : timeOf(fields.get('return'), since);
  if (end === null && fields.get('return') !== null)
    return timeError(fields, 'return', 'a whole number or null');
  if (end !== null && end < call)
    return `"return": ${fields.get('return')} lies before "call": ${fields.get('call')}`;
  return withOp({ client, key, call, return: end }, fields);
}

/**
 * Returns the time to subtract from all times in the history. It is the earliest call's time if
 * some times are too large for safe integers, as Unix times in nanoseconds are, and 0 otherwise.
 */
function originOf(entries: readonly LogEntry[]): bigint {
  const times = entries.flatMap(({ fields }) => wholeOf(fields.get('call')) ?? []);
  const isLong = times.some((time) => !Number.isSafeInteger(Number(time)));
  // biome-ignore lint/complexity/useMathMinMax: Math.min does not take bigints.
  return isLong ? times.reduce((a, b) => (b < a ? b : a)) : 0n;
}

const MAX_TIME_DIGITS = 40;
const WHOLE_NUMBER = new RegExp(`^-?\\d{1,${MAX_TIME_DIGITS}}$`);

function wholeOf(given: unknown): bigint | null {
  const isWhole = typeof given === 'number' && Number.isInteger(given);
  return isWhole || (typeof given === 'string' && WHOLE_NUMBER.test(given))
    ? BigInt(/^-?\d+$/.test(String(given)) ? String(given) : (given as number))
    : null;
}

function timeOf(given: unknown, since: bigint): number | null {
  const whole = wholeOf(given);
  const time = whole === null ? null : Number(whole - since);
  return Number.isSafeInteger(time) ? time : null;
}

type Timed = Pick<HistoryOperation, 'client' | 'key' | 'call' | 'return'>;

function withOp(timed: Timed, fields: Fields): HistoryOperation | string {
  const op = String(fields.get('op')).trim().toLowerCase();
  switch (op) {
    case 'get':
      return getOf(timed, fields);
    case 'put':
      return putOf(timed, fields);
    case 'append':
      return appendOf(timed, fields);
    case 'cas':
      return swapOf(timed, fields);
    default:
      return fieldError(fields, 'op', '"get", "put", "append" or "cas"');
  }
}

function getOf(timed: Timed, fields: Fields): HistoryOperation | string {
  // Loggers that write every field leave this one empty.
  if (![undefined, null, ''].includes(fields.get('value') as undefined)) {
    return fieldError(fields, 'value', 'none for a get');
  }
  if (timed.return === null) return ignoringResult({ ...timed, op: 'get' }, fields);
  if (!fields.has('result')) return 'missing "result" of a get that returned';
  const result = textOrNull(fields.get('result'));
  return result === undefined
    ? fieldError(fields, 'result', 'a text or null')
    : { ...timed, op: 'get', result };
}

function putOf(timed: Timed, fields: Fields): HistoryOperation | string {
  if (!fields.has('value')) return 'missing "value" of a put';
  const value = textOf(fields.get('value'));
  if (value === null) return fieldError(fields, 'value', 'a text');
  // The result of a put is ignored.
  return ignoringResult({ ...timed, op: 'put', value }, fields);
}

function appendOf(timed: Timed, fields: Fields): HistoryOperation | string {
  if (!fields.has('value')) return 'missing "value" of an append';
  const value = textOf(fields.get('value'));
  if (value === null) return fieldError(fields, 'value', 'a text');
  const append = { ...timed, op: 'append', value } as const;
  // If an append returns no value, loggers leave the result empty or write a flag.
  const appendResult = textOf(fields.get('result')) ?? '';
  return timed.return === null || appendResult === ''
    ? ignoringResult(append, fields)
    : { ...append, result: appendResult };
}

function swapOf(timed: Timed, fields: Fields): HistoryOperation | string {
  const value = fields.get('value');
  const pair = Array.isArray(value) && value.length === 2 ? value : [];
  const expected = textOrNull(pair[0]);
  const wanted = textOf(pair[1]);
  if (expected === undefined || wanted === null) {
    return fieldError(fields, 'value', '[expected, new] of a cas');
  }
  const swap = { ...timed, op: 'cas', value: [expected, wanted] } as const;
  if (timed.return === null) return ignoringResult(swap, fields);
  const result = fields.get('result');
  return typeof result === 'boolean'
    ? { ...swap, result }
    : fieldError(fields, 'result', 'true or false');
}

/**
 * Returns the operation unchanged, for a call whose logged result is not used. If that result is an
 * object or a list, it returns an error message instead.
 */
function ignoringResult(operation: HistoryOperation, fields: Fields): HistoryOperation | string {
  const result = fields.get('result');
  const isPlain = typeof result !== 'object' || result === null;
  return isPlain ? operation : fieldError(fields, 'result', 'a text, a truth value or null');
}

/**
 * Returns the value as a string, or null if it is neither a string nor an integer. Integers become
 * decimal strings, as they do in scenario files.
 */
function textOf(value: unknown): string | null {
  if (typeof value === 'string') return value;
  // The parser keeps a long integer as a number only if that prints the same digits.
  return Number.isInteger(value) ? String(value) : null;
}

function textOrNull(value: unknown): string | null | undefined {
  return value === null ? null : (textOf(value) ?? undefined);
}

/**
 * Returns the error message for an invalid time. If the time is a whole number, it was refused for
 * its size, so the message states the limit.
 */
function timeError(fields: Fields, key: string, expected: string): string {
  const isWhole = /^-?\d+$/.test(String(fields.get(key)));
  const limit = `a time of at most ${MAX_TIME_DIGITS} digits, less than 2^53 from the earliest call`;
  return fieldError(fields, key, isWhole ? limit : expected);
}

function fieldError(fields: Fields, key: string, expected: string): string {
  return `"${key}": expected ${expected}, found ${describeJsonValue(fields.get(key))}`;
}
