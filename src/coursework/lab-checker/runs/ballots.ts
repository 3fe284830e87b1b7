import { describeJsonValue, ParseError } from '#engine/scenario/format/parseError';
import { isObject } from '#engine/scenario/format/primitiveSchemas';
import { type Address, parseAddress } from '#simulator/address';
import { createNumericBallot, type ImportedBallot } from '../trace.ts';

/**
 * One component of a ballot: a number, or the name or address of the ballot's owner. A name or
 * address can only be the last component.
 */
export type BallotPart = number | bigint | string;

/** A ballot as written in a file, and the parts that determine its order. */
export interface RawBallot {
  readonly text: string;
  readonly parts: readonly BallotPart[];
  /**
   * The field names of the parts, if the ballot is an object. The order of the parts is then only a
   * guess.
   */
  readonly fields: readonly string[] | undefined;
  /**
   * Whether the ballot is a printed date and time. Such ballots are compared as text, because
   * comparing their numbers would wrongly put .5 seconds before .45.
   */
  readonly isTime?: boolean;
}

const EXPECTED_BALLOT = 'expected a ballot: "2.S3", or a number from 0';
/**
 * The maximum length of a ballot's text. A ballot may contain its owner's address, and a host name
 * has up to 253 characters.
 */
const MAX_LENGTH = 500;
const MAX_PARTS = 3;

/**
 * The most recently parsed ballot. Consecutive lines mostly have the same ballot, so reusing the
 * object saves time and memory.
 */
let latest: RawBallot | undefined;

/**
 * Matches a ballot whose first number has a minus sign. The dash in "ballot-1" does not count as
 * one.
 */
const NEGATIVE_ROUND = /^\D*(?<![a-z])-\d/i;

/**
 * Parses a logged ballot. Returns null if the log means "no ballot", which it writes as an empty
 * value or with a negative round.
 */
export function parseRawBallot(given: unknown, pointer: string): RawBallot | null {
  if (given === undefined || given === null) return null;
  // The number 1.25 is below 1.3, whereas the text "1.25" is round 1 of server 25.
  if (isDecimal(given))
    return given < 0 ? null : { text: String(given), parts: [given], fields: undefined };
  if (given === latest?.text && !latest.fields) return latest;
  const time = parseTime(given);
  if (time) {
    latest = time;
    return time;
  }
  const listed = typeof given === 'object' ? listEntries(given) : listPrintedEntries(given);
  const entries = listed && putNamesLast(listed);
  const text = entries ? joinValues(entries) : textOf(given);
  const hasKeys = isObject(given) || (!Array.isArray(given) && entries?.every(([key]) => key));
  const keys = hasKeys ? entries?.map(([key]) => key) : namePrintedFields(text ?? '');
  const fields = keys?.join() === latest?.fields?.join() ? latest?.fields : keys;
  if (text === latest?.text && fields === latest.fields) return latest;
  if (text === '' || NEGATIVE_ROUND.test(text ?? '')) return null;
  const isShort = text !== null && text.length <= MAX_LENGTH;
  const parts = isShort ? splitBallot(text, entries) : [];
  if (parts.length > MAX_PARTS)
    throw new ParseError(pointer, `expected a ballot of at most ${MAX_PARTS} parts, found ${text}`);
  if (text !== null && !isShort)
    throw new ParseError(pointer, `expected a ballot of at most ${MAX_LENGTH} characters`);
  if (text === null || parts.length === 0)
    throw new ParseError(pointer, `${EXPECTED_BALLOT}, found ${describeJsonValue(given)}`);
  latest = { text, parts, fields: fields?.length === parts.length ? fields : undefined };
  return latest;
}

const DATE_AND_TIME = /^\d{4}[-/]\d\d[-/]\d\d[ T]\d\d:\d\d[^()[\]{}]*$/;

/**
 * Parses a ballot that is a date and time, or returns null. The year serves as the round, and the
 * rest of the text as the owner's name.
 */
function parseTime(text: unknown): RawBallot | null {
  if (typeof text !== 'string' || text.length > MAX_LENGTH || !DATE_AND_TIME.test(text))
    return null;
  return {
    text,
    parts: [Number(text.slice(0, 4)), text.slice(5)],
    fields: undefined,
    isTime: true,
  };
}

const isDecimal = (given: unknown): given is number =>
  Number.isFinite(given) && !Number.isInteger(given);

const NAME_OR_ADDRESS = /\p{L}|\d\.\d+\.\d+\.\d|:\d/u;
/**
 * Matches text that contains letters but is not an owner's name: a numbered server such as "S1", a
 * word for null, or a number with an exponent.
 */
const NOT_A_NAME = /^(S[1-9]\d?|null|<?nil>?|None|\d\.?\d*e[+-]\d+)$/;

const isName = (value: unknown): value is string =>
  typeof value === 'string' && NAME_OR_ADDRESS.test(value) && !NOT_A_NAME.test(value);

const listNumbers = (text: string): BallotPart[] => text.match(/\d+/g)?.map(numberOf) ?? [];

/**
 * Matches a ballot that starts with one or two numbers, and captures them and the rest, as in "3A",
 * "7@10.0.0.1:80" or "1.2.server3".
 */
const NUMBERS_FIRST = /^(\D*\d+(?:\.\d+(?=\.\p{L}))?)[^\p{L}\d]*(.*)$/su;
/** Matches a ballot that has its owner's name before its round, such as "A3" or "alice:3". */
const NAME_FIRST = /^(\p{L}+)[^\p{L}\d]*(\d+)$/u;

function splitBallot(text: string, entries: readonly Field[] | null): BallotPart[] {
  const firstName = entries?.findIndex(([, value]) => isName(value)) ?? -1;
  if (entries && firstName > 0) {
    const numbers = listNumbers(joinValues(entries.slice(0, firstName)) ?? '');
    return numbers.length > 0 ? [...numbers, joinValues(entries.slice(firstName)) ?? ''] : [];
  }
  if (/[)\]}]$/.test(text)) return listNumbers(text);
  const [, name, round] = NAME_FIRST.exec(text) ?? [];
  if (name && round) return [numberOf(round), name];
  const [, numbers = '', rest] = NUMBERS_FIRST.exec(text) ?? [];
  // Without a letter, "1:2:3" is three numbers.
  const hasName = isName(rest) && !/^\d+:\d+$/.test(rest);
  return hasName ? [...listNumbers(numbers), rest] : listNumbers(text);
}

function textOf(given: unknown): string | null {
  if (typeof given === 'string') return given;
  return typeof given === 'number' && Number.isInteger(given) ? digitsOf(given) : null;
}

type Field<T = unknown> = readonly [name: string, value: T];

/**
 * Lists the fields of a ballot object with the round first. Null fields are left out, because an
 * initial ballot may have no server yet, as in [0, null].
 */
const listEntries = (given: object): Field[] =>
  putRoundFirst(Object.entries(given)).filter(([, value]) => value !== null);

/**
 * Lists the fields of a printed ballot such as "Ballot(round=1, id=a)", "(1, 'a')" or "{1 a}".
 * Returns null unless one of the fields holds the owner's name.
 */
function listPrintedEntries(given: unknown): Field[] | null {
  if (typeof given !== 'string' || given.length > MAX_LENGTH) return null;
  const body = /^[\w.$&]*[([{](.*)[)\]}]$/.exec(given)?.[1];
  if (body === undefined) return null;
  const fields = body.matchAll(/(?:['"]?([a-z_]+)['"]?(?:=|: ?))?['"]?([^\s,'"]+)/gi);
  const entries = [...fields].map(([, key = '', value]): Field => [key, value]);
  return entries.some(([, value]) => isName(value)) ? putRoundFirst(entries) : null;
}

const putNamesLast = (fields: readonly Field[]): Field[] => [
  ...fields.filter(([, value]) => !isName(value)),
  ...fields.filter(([, value]) => isName(value)),
];

function joinValues(fields: readonly Field[]): string | null {
  const values = fields.map(([, value]) => value);
  return values.every((value) => typeof value !== 'object') ? values.join('.') : null;
}

/**
 * Returns the field names of a ballot that is a printed object, such as "Ballot(owner=4,
 * attempt=1)". For Go's nameless "{4 1}", they are "field 1" and "field 2".
 */
function namePrintedFields(text: string): string[] | undefined {
  if (text.length > MAX_LENGTH || !/[)\]}]$/.test(text)) return undefined;
  if (/^\{[-\d ]+\}$/.test(text)) return text.split(' ').map((_, i) => `field ${i + 1}`);
  return text.match(/\w+(?=[:=] ?-?\d)/g) ?? undefined;
}

const ROUND = /^(n|(round|seq|sequence|ballot)?_?(num|number)|round|seq|term|counter)$/i;

export const isRoundField = (name: string): boolean => ROUND.test(name);

/**
 * Orders a ballot's fields with the round first. Loggers that sort keys put "id" before "round".
 */
export function putRoundFirst<T>(fields: readonly Field<T>[]): Field<T>[] {
  const rounds = fields.filter(([name]) => isRoundField(name));
  return [...rounds, ...fields.filter((it) => !rounds.includes(it))];
}

const digitsOf = (number: number) => String(Number.isSafeInteger(number) ? number : BigInt(number));

function numberOf(digits: string): number | bigint {
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : BigInt(digits);
}

/**
 * Compares two logged ballots part by part. Ballots are equal only if they differ in nothing but
 * punctuation.
 */
export function compareRawBallots(a: RawBallot, b: RawBallot): number {
  if (a.isTime && b.isTime) return compareCharacters(a.text, b.text);
  for (const [i, part] of a.parts.entries()) {
    const other = b.parts[i] ?? -Infinity;
    if (part === other) continue;
    if (typeof part !== 'string' && typeof other !== 'string') return part < other ? -1 : 1;
    if (typeof part === typeof other) return compareNames(part as string, other as string);
    return typeof part === 'string' ? 1 : -1;
  }
  const order = a.parts.length - b.parts.length;
  return order !== 0 || a.text === b.text ? order : compareNames(getLetters(a), getLetters(b));
}

export const getLetters = ({ text }: RawBallot): string => text.replace(/\P{L}+/gu, '');

export const compareCharacters = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Compares two names as strings, except that numbers in them compare by value, so that "n9" comes
 * before "n10".
 */
export function compareNames(a: string, b: string): number {
  let first = 0;
  while (first < a.length && a.charCodeAt(first) === b.charCodeAt(first)) first++;
  const lengthOrder = Math.sign(skipDigits(a, first) - skipDigits(b, first));
  // Numbers of the same length compare like their characters.
  if (lengthOrder === 0) return compareCharacters(a, b);
  while (isDigit(a.charAt(first - 1))) first--;
  const arePlainNumbers = [a, b].every((name) => /[1-9]/.test(name.charAt(first)));
  if (arePlainNumbers) return lengthOrder;
  const pad = (name: string) => name.replace(/\d+/g, (digits) => digits.padStart(MAX_LENGTH, '0'));
  return compareCharacters(pad(a), pad(b)) || compareCharacters(a, b);
}

const isDigit = (character: string): boolean => character >= '0' && character <= '9';

function skipDigits(text: string, start: number): number {
  let end = start;
  while (isDigit(text.charAt(end))) end++;
  return end;
}

/**
 * Whether two ballots are in the same round: both have several parts, and they differ at most in
 * the last one, which is the server.
 */
export function isInSameRound({ parts: a }: RawBallot, { parts: b }: RawBallot): boolean {
  return (
    a.length > 1 &&
    a.length === b.length &&
    a.every((part, i) => i === a.length - 1 || part === b[i])
  );
}

/** Whether the ballot is written in Paxoscope's own notation, such as "2.S3". */
const isNamedBallot = ({ text }: RawBallot): boolean => /^\d{1,9}\.S[1-9]\d?$/.test(text);

/**
 * Converts the ballots of a run to comparable `ImportedBallot`s. Ballots such as "2.S3" and plain
 * numbers such as 7 keep their meaning. A ballot in any other format gets its rank among all
 * ballots as its round, and keeps its text for display.
 * @returns the ballots by their text in the file
 */
export function normalizeBallots(
  distinct: readonly RawBallot[],
): ReadonlyMap<string, ImportedBallot> {
  const areNamed = distinct.every(isNamedBallot);
  // If the lower server wins, its part is negative.
  if (areNamed && distinct.every(({ parts }) => parts.every((part) => Number(part) >= 0)))
    return new Map(distinct.map(({ text }) => [text, namedBallot(text)]));
  if (
    distinct.every(
      ({ parts, text }) => parts.length === 1 && text === String(parts[0]) && isSafe(parts),
    )
  )
    return new Map(distinct.map(({ text }) => [text, createNumericBallot(Number(text))]));
  const ranks = new Map<string, ImportedBallot>();
  let [rank, before] = [0, null as RawBallot | null];
  for (const raw of distinct.toSorted(compareRawBallots)) {
    if (before === null || compareRawBallots(before, raw) !== 0) rank++;
    before = raw;
    const ballot = areNamed ? namedBallot(raw.text) : createNumericBallot(rank);
    ranks.set(raw.text, { ...ballot, round: rank, text: raw.text });
  }
  return ranks;
}

const isSafe = (parts: RawBallot['parts']) => parts.every(Number.isSafeInteger);

function namedBallot(text: string): ImportedBallot {
  const [round, server = ''] = text.split('.');
  return { round: Number(round), server: parseAddress(server) as Address };
}
