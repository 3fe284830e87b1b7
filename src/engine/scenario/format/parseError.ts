import * as v from 'valibot';

/**
 * Invalid input, with a JSON pointer to its location. Decoders such as `decodeScenario` catch it
 * and return it as a value.
 */
export class ParseError extends Error {
  readonly pointer: string;
  readonly reason: string;

  constructor(pointer: string, reason: string) {
    super(reason);
    this.pointer = oneLine(pointer);
    this.reason = oneLine(reason);
  }
}

function oneLine(text: string): string {
  const flat = text.replace(/[\p{Cc}\u2028\u2029]+/gu, ' ');
  return flat.length > 300 ? `${flat.slice(0, 299)}…` : flat;
}

/**
 * Formats an error as "/cluster/peers: expected …". An error about the whole file has no pointer,
 * so only its reason is returned.
 */
export function formatParseError({
  pointer,
  reason,
}: Pick<ParseError, 'pointer' | 'reason'>): string {
  return pointer === '' ? reason : `${pointer}: ${reason}`;
}

/** Appends a key to a JSON pointer. */
export function appendPointer(pointer: string, key: string | number): string {
  return `${pointer}/${typeof key === 'number' ? key : escaped(key)}`;
}

function escaped(key: string): string {
  return /[~/]/.test(key) ? key.replaceAll('~', '~0').replaceAll('/', '~1') : key;
}

/** Describes a value briefly for an error message. */
export function describeJsonValue(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'string')
    return JSON.stringify(value.length > 40 ? `${value.slice(0, 39)}…` : value);
  if (typeof value === 'object' && value !== null) return 'an object';
  return value === undefined ? 'nothing' : String(value);
}

/** Throws a ParseError located under `pointer` if validation fails. */
export function parseWithSchema<const S extends v.GenericSchema>(
  schema: S,
  raw: unknown,
  pointer: string,
): v.InferOutput<S> {
  const result = v.safeParse(schema, raw, { abortEarly: true });
  if (!result.success) throw toParseError(result.issues[0], pointer);
  return result.output;
}

function toParseError(issue: v.BaseIssue<unknown>, pointer: string): ParseError {
  const path = issue.path ?? [];
  // A missing key is reported at its parent.
  const steps = issue.message.startsWith('missing ') ? path.slice(0, -1) : path;
  const place = steps.reduce((so, item) => appendPointer(so, String(item.key)), pointer);
  const inner = findIntendedOption(issue);
  return inner ? toParseError(inner, place) : new ParseError(place, formatIssue(issue));
}

/**
 * Takes a validation error for a union schema. If the input is clearly meant as one particular
 * option of the union, returns the error inside that option.
 */
function findIntendedOption({ issues }: v.BaseIssue<unknown>): v.BaseIssue<unknown> | undefined {
  const objects = issues?.filter(({ path }) => path) ?? [];
  const intended =
    objects.length > 1
      ? objects.filter(({ type, path }) => type !== 'strict_object' || path?.length !== 1)
      : objects;
  return intended.length === 1 ? intended[0] : undefined;
}

function formatIssue(issue: v.BaseIssue<unknown>): string {
  const { message, input } = issue;
  if (issue.type === 'strict_object') return message;
  const whole = typeof input !== 'object' || input === null || issue.kind === 'schema';
  return whole ? `${message}, found ${describeJsonValue(input)}` : message;
}
