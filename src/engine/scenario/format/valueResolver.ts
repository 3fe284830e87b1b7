import { createFillText } from './fillText.ts';
import { MAX_TOTAL_FILL_LENGTH } from './limits.ts';
import { ParseError } from './parseError.ts';
import type { RawValue } from './primitiveSchemas.ts';
import type { AllowedValues } from './types.ts';

/**
 * Converts the values in a script to strings, one step at a time. A value may be a string, a number
 * or a fill (`{"fill": n}`, which expands to n characters of filler text).
 */
export interface ValueResolver {
  /**
   * Sets the index of the current step. `pointer` is the step's location in the file, for error
   * messages.
   */
  begin(index: number, pointer: string): void;
  /**
   * Returns the string for a value that the current step proposes or writes. The value `{"fill":
   * n}` gives a different filler text at each step.
   */
  resolve(value: RawValue): string;
  /**
   * Returns the strings that a condition's values allow. The value `{"fill": n}` matches the filler
   * text of the step that it names or, if it names none, any earlier filler text of that length.
   */
  allowed(values: RawValue | null | readonly (RawValue | null)[]): AllowedValues;
}

export function createValueResolver(): ValueResolver {
  const fills = new Map<number, string[]>();
  /** The filler texts built so far, by length and step, so that each is built only once. */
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
