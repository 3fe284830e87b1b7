import { createFillText } from './fillText.ts';
import { MAX_TOTAL_FILL_LENGTH } from './limits.ts';
import { ParseError } from './parseError.ts';
import type { RawValue } from './primitiveSchemas.ts';
import type { AllowedValues } from './types.ts';

/** Converts the values of one script to strings, step by step. */
export interface ValueResolver {
  /** Sets the current step, located at `pointer`. */
  begin(index: number, pointer: string): void;
  /** Resolves a value that a step proposes or writes. Fills from different steps differ. */
  resolve(value: RawValue): string;
  /**
   * Resolves the values that a condition allows. A fill matches that of the given step or, without
   * one, any earlier fill of that length.
   */
  allowed(values: RawValue | null | readonly (RawValue | null)[]): AllowedValues;
}

export function createValueResolver(): ValueResolver {
  const fills = new Map<number, string[]>();
  /** Each fill is built only once. */
  const cache = new Map<string, string>();
  let index = 0;
  let pointer = '';
  let characters = 0;

  function fill(length: number, step: number): string {
    const known = cache.get(`${length} ${step}`);
    if (known !== undefined) return known;
    characters += length;
    if (characters > MAX_TOTAL_FILL_LENGTH)
      throw new ParseError(
        pointer,
        `the fills have more than ${MAX_TOTAL_FILL_LENGTH} characters together`,
      );
    const text = createFillText(length, step);
    cache.set(`${length} ${step}`, text);
    return text;
  }

  function make({ fill: length, step = index }: Fill): string {
    const text = fill(length, step);
    fills.set(length, [...(fills.get(length) ?? []), text]);
    return text;
  }

  function expected(value: RawValue | null): AllowedValues {
    if (value === null) return [null];
    if (!isFill(value)) return [plain(value)];
    return value.step === undefined
      ? (fills.get(value.fill) ?? [])
      : [fill(value.fill, value.step)];
  }

  return {
    begin(i, at) {
      index = i;
      pointer = at;
    },
    resolve: (value) => (isFill(value) ? make(value) : plain(value)),
    allowed: (values) => (isList(values) ? values.flatMap(expected) : expected(values)),
  };
}

type Fill = Extract<RawValue, object>;

function isFill(value: RawValue): value is Fill {
  return typeof value === 'object';
}

function isList<T>(values: T | readonly T[]): values is readonly T[] {
  return Array.isArray(values);
}

function plain(value: string | number): string {
  return typeof value === 'string' ? value : String(value === 0 ? 0 : value);
}
