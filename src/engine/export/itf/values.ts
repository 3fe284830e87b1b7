import type { Json } from '#lib/json';
import { appendPointer, describeJsonValue, ParseError } from '../../scenario/format/parseError.ts';
import { isObject } from '../../scenario/format/primitiveSchemas.ts';

/** A value of the Informal Trace Format (Apalache ADR-015), which Apalache, Quint and their viewers write and read. */
export type ItfValue = boolean | string | bigint | ItfCollection | ItfMap | ItfRecord;

export interface ItfCollection {
  readonly kind: 'list' | 'tup' | 'set';
  readonly items: readonly ItfValue[];
}

export interface ItfMap {
  readonly kind: 'map';
  readonly pairs: readonly (readonly [key: ItfValue, value: ItfValue])[];
}

export interface ItfRecord {
  readonly kind: 'record';
  readonly fields: ReadonlyMap<string, ItfValue>;
}

export const itfTuple = (...items: ItfValue[]): ItfCollection => ({ kind: 'tup', items });
export const itfSet = (items: readonly ItfValue[]): ItfCollection => ({ kind: 'set', items });
export const itfList = (items: readonly ItfValue[]): ItfCollection => ({ kind: 'list', items });
export const itfMap = (pairs: ItfMap['pairs']): ItfMap => ({ kind: 'map', pairs });
export const itfRecord = (fields: Readonly<Record<string, ItfValue>>): ItfRecord => {
  return { kind: 'record', fields: new Map(Object.entries(fields)) };
};

const BIGINT = '#bigint';
const MAP = '#map';
const ITEMS = { '#tup': 'tup', '#set': 'set' } as const;

export function encodeItf(value: ItfValue): Json {
  if (typeof value === 'bigint') return { [BIGINT]: value.toString() };
  if (typeof value !== 'object') return value;
  switch (value.kind) {
    case 'list':
      return value.items.map(encodeItf);
    case 'tup':
    case 'set':
      return { [`#${value.kind}`]: value.items.map(encodeItf) };
    case 'map':
      return { [MAP]: value.pairs.map(([key, held]) => [encodeItf(key), encodeItf(held)]) };
    case 'record': {
      const fields = [...value.fields].map(([name, held]) => [name, encodeItf(held)] as const);
      return Object.fromEntries(fields);
    }
  }
}

/**
 * Matches the digits of an ITF `#bigint`. The limit of 40 digits is more than any real ballot or
 * value needs.
 */
const INTEGER = /^-?\d{1,40}$/;

/**
 * Decodes parsed JSON into an ITF value.
 * @param pointer the JSON Pointer of the value in its file, for error messages
 * @throws ParseError if the JSON is not an ITF value
 */
export function decodeItf(json: unknown, pointer: string): ItfValue {
  if (typeof json === 'boolean' || typeof json === 'string') return json;
  if (typeof json === 'number') return integer(json, pointer);
  if (Array.isArray(json)) return itfList(decodeAll(json, pointer));
  if (!isObject(json))
    throw new ParseError(pointer, `expected a value, found ${describeJsonValue(json)}`);
  const [name = '', ...others] = Object.keys(json);
  return name.startsWith('#') && others.length === 0
    ? decodeSpecial(name, json[name], appendPointer(pointer, name))
    : decodeRecord(json, pointer);
}

function integer(json: number, pointer: string): bigint {
  if (Number.isSafeInteger(json)) return BigInt(json);
  throw new ParseError(
    pointer,
    `expected an integer of at most 2^53 - 1, found ${describeJsonValue(json)}`,
  );
}

function decodeAll(json: readonly unknown[], pointer: string): ItfValue[] {
  return json.map((item, i) => decodeItf(item, appendPointer(pointer, i)));
}

function decodeSpecial(name: string, json: unknown, pointer: string): ItfValue {
  if (name === BIGINT) {
    if (typeof json === 'string' && INTEGER.test(json)) return BigInt(json);
    throw new ParseError(
      pointer,
      `expected the digits of an integer, found ${describeJsonValue(json)}`,
    );
  }
  if (name !== MAP && !Object.hasOwn(ITEMS, name))
    throw new ParseError(pointer, `values of the kind ${describeJsonValue(name)} cannot be read`);
  if (!Array.isArray(json))
    throw new ParseError(pointer, `expected a list, found ${describeJsonValue(json)}`);
  if (name === MAP) return decodeMap(json, pointer);
  return { kind: ITEMS[name as keyof typeof ITEMS], items: decodeAll(json, pointer) };
}

function decodeMap(json: readonly unknown[], pointer: string): ItfMap {
  const keys = new Set<string>();
  const pairs = json.map((pair, i): readonly [ItfValue, ItfValue] => {
    const here = appendPointer(pointer, i);
    if (!Array.isArray(pair) || pair.length !== 2)
      throw new ParseError(here, `expected a key and a value, found ${describeJsonValue(pair)}`);
    const key = decodeItf(pair[0], appendPointer(here, 0));
    const text = toCanonicalItfString(key);
    if (keys.has(text)) throw new ParseError(here, 'duplicate key in the map');
    keys.add(text);
    return [key, decodeItf(pair[1], appendPointer(here, 1))];
  });
  return itfMap(pairs);
}

function decodeRecord(json: Readonly<Record<string, unknown>>, pointer: string): ItfRecord {
  const fields = Object.entries(json).map(([name, held]) => {
    if (name.startsWith('#'))
      throw new ParseError(
        appendPointer(pointer, name),
        `no field of a record is called ${describeJsonValue(name)}`,
      );
    return [name, decodeItf(held, appendPointer(pointer, name))] as const;
  });
  return { kind: 'record', fields: new Map(fields) };
}

/**
 * Returns a string for comparing ITF values. Two values give the same string exactly if they are
 * equal, ignoring the order within sets, maps and records.
 */
export function toCanonicalItfString(value: ItfValue): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value !== 'object') return String(value);
  switch (value.kind) {
    case 'list':
      return `[${value.items.map(toCanonicalItfString).join()}]`;
    case 'tup':
      return `(${value.items.map(toCanonicalItfString).join()})`;
    case 'set':
      return `{${[...new Set(value.items.map(toCanonicalItfString))].sort().join()}}`;
    case 'map':
      return `<${sorted(value.pairs.map(([key, held]) => [toCanonicalItfString(key), held]))}>`;
    case 'record':
      return `|${sorted([...value.fields].map(([name, held]) => [JSON.stringify(name), held]))}|`;
  }
}

function sorted(named: readonly (readonly [string, ItfValue])[]): string {
  return named
    .map(([name, held]) => `${name}:${toCanonicalItfString(held)}`)
    .sort()
    .join();
}
