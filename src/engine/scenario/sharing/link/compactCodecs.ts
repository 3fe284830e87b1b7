import type * as v from 'valibot';
import {
  appendPointer,
  describeJsonValue,
  ParseError,
  parseWithSchema,
} from '../../format/parseError.ts';

/**
 * Encodes a value compactly for a link: objects become arrays of their values, without the keys.
 * Decoding validates the input and reports the location of errors.
 */
export interface CompactCodec {
  write(value: unknown): unknown;
  /**
   * Validates and decodes a value.
   * @throws ParseError if `raw` is invalid
   */
  read(raw: unknown, pointer: string): unknown;
}

/**
 * One field of an object that is encoded as an array: its name, its codec, and whether it is
 * optional. Optional fields must come last.
 */
export type CodecField = readonly [name: string, form: CompactCodec, leftOut?: 'optional'];

type Fields = Readonly<Record<string, unknown>>;

/** Stores the value unchanged and validates it on reading. */
export function schemaCodec(schema: v.GenericSchema): CompactCodec {
  return { write: (value) => value, read: (raw, pointer) => parseWithSchema(schema, raw, pointer) };
}

/** Stores an object as an array of its values. */
export function objectCodec(fields: readonly CodecField[]): CompactCodec {
  return {
    write: (value) => writeFields(fields, value as Fields),
    read: (raw, pointer) => readFields(fields, listIn(raw, pointer), pointer, 0),
  };
}

/** Stores a tagged union as its type followed by its values. */
export function unionCodec(kinds: Readonly<Record<string, readonly CodecField[]>>): CompactCodec {
  return {
    write(value) {
      const { type } = value as { readonly type: string };
      return [type, ...writeFields(kinds[type] as readonly CodecField[], value as Fields)];
    },
    read(raw, pointer) {
      const list = listIn(raw, pointer);
      const [type] = list;
      if (typeof type !== 'string' || !Object.hasOwn(kinds, type))
        throw new ParseError(appendPointer(pointer, 0), `unknown kind ${describeJsonValue(type)}`);
      return { type, ...readFields(kinds[type] as readonly CodecField[], list, pointer, 1) };
    },
  };
}

export function listCodec(codec: CompactCodec, max: number): CompactCodec {
  return {
    write: (value) => (value as readonly unknown[]).map((part) => codec.write(part)),
    read(raw, pointer) {
      const list = listIn(raw, pointer);
      if (list.length > max) throw new ParseError(pointer, `expected at most ${max}`);
      return list.map((part, i) => codec.read(part, appendPointer(pointer, i)));
    },
  };
}

function writeFields(fields: readonly CodecField[], value: Fields): unknown[] {
  return fields.flatMap(([name, codec]) =>
    value[name] === undefined ? [] : [codec.write(value[name])],
  );
}

function readFields(
  fields: readonly CodecField[],
  list: readonly unknown[],
  pointer: string,
  first: number,
): Fields {
  if (list.length > first + fields.length)
    throw new ParseError(pointer, `expected at most ${first + fields.length} values`);
  const read = fields.flatMap(([name, codec, optional], i) => {
    const at = first + i;
    if (at < list.length)
      return [[name, codec.read(list[at], appendPointer(pointer, at))] as const];
    if (optional) return [];
    throw new ParseError(pointer, `missing "${name}"`);
  });
  return Object.fromEntries(read);
}

function listIn(raw: unknown, pointer: string): readonly unknown[] {
  if (!Array.isArray(raw))
    throw new ParseError(pointer, `expected a list, found ${describeJsonValue(raw)}`);
  return raw;
}
