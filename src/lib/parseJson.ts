/** A JSON syntax error with a message meant for the file's author. */
export class JsonSyntaxError extends Error {
  /** Whether the text ends in the middle of a value. */
  readonly isTruncated: boolean;
  /** Character offset of the error; null if it concerns the whole text. */
  readonly at: number | null;

  constructor(reason: string, at: number | null, isCut = false) {
    super(reason);
    this.at = at;
    this.isTruncated = isCut;
  }

  /** Formats the error's message and its location in `text` on one line. */
  formatLine(text: string): string {
    if (this.at === null) return this.message;
    return `not JSON: ${this.message} (${formatLocation(text, this.at)})`;
  }
}

const MAX_DEPTH = 32;

/**
 * Parses JSON strictly: duplicate keys are errors, and integers that would be rounded are returned
 * as strings. Common mistakes get specific messages.
 * @throws JsonSyntaxError
 */
export function parseJson(text: string): unknown {
  const start = text.startsWith('\uFEFF') ? 1 : 0;
  const { value, end } = parseJsonAt(text, start);
  const rest = skipSpace(text, end);
  if (rest < text.length) throw unexpected(text, rest, 'nothing more');
  return value;
}

/** Parses one value starting at `at` and returns it with its end offset. @throws JsonSyntaxError */
export function parseJsonAt(text: string, at: number): { value: unknown; end: number } {
  const reader = { text, at };
  return { value: parseValue(reader, 0), end: reader.at };
}

/**
 * The maximum length of a text that is passed to `JSON.parse`. A longer text may be nested so
 * deeply that parsing it would use a lot of memory.
 */
const MAX_NATIVE_LENGTH = 65_536;

/**
 * Like {@link parseJsonAt}, parses one value starting at `at`, but is several times faster for an
 * object that fills the rest of its line. It scans that whole line, so call it only for a line's
 * first value.
 * @throws JsonSyntaxError
 */
export function parseJsonLineAt(text: string, at: number): { value: unknown; end: number } {
  let end = text.indexOf('\n', at);
  if (end < 0) end = text.length;
  while (text[end - 1] === ',' || isSpace(text.charCodeAt(end - 1))) end--;
  const mayFill = text[at] === '{' && text[end - 1] === '}' && end - at <= MAX_NATIVE_LENGTH;
  const value = mayFill && parseNatively(text.slice(at, end));
  return value ? { value, end } : parseJsonAt(text, at);
}

/**
 * Matches an integer that may exceed 2^53, so that it can be quoted before `JSON.parse` rounds it.
 * A false match inside a string is safe, because quoting it causes a syntax error, and our own
 * parser then takes over.
 */
const LONG_INTEGER = /([:,[]\s*)(-?(?:9\d{15}|[1-9]\d{16,}))(?=\s*[,\]}])/g;
/**
 * A quick test for whether a text may contain an integer above 2^53. It rules that out at half the
 * cost of `LONG_INTEGER`.
 */
const LONG_DIGITS = /\b(?:9|\d\d)\d{15}/;

const quoteIfRounded = (match: string, before: string, digits: string): string =>
  isRounded(digits) ? `${before}"${digits}"` : match;

/**
 * Parses an object with `JSON.parse`, for speed. Returns null unless the result is certain to equal
 * that of our own parser, which then takes over and also produces the error messages.
 */
function parseNatively(text: string): object | null {
  try {
    const exact = LONG_DIGITS.test(text) ? text.replace(LONG_INTEGER, quoteIfRounded) : text;
    const value: object = JSON.parse(exact);
    // Of duplicate keys, the native parser keeps the last.
    return countKeys(value, 0) === countPossibleKeys(text) ? value : null;
  } catch {
    return null;
  }
}

/**
 * Counts the keys of all objects in a value. Returns Infinity if the value is nested too deeply.
 */
function countKeys(value: object, depth: number): number {
  if (depth === MAX_DEPTH) return Number.POSITIVE_INFINITY;
  const parts: unknown[] = Object.values(value);
  let count = Array.isArray(value) ? 0 : parts.length;
  for (const part of parts)
    if (typeof part === 'object' && part !== null) count += countKeys(part, depth + 1);
  return count;
}

/**
 * Returns an upper bound on the number of keys in a JSON text, by counting the colons that follow a
 * quote. Such a colon can also be inside a string, but that is rare.
 */
function countPossibleKeys(text: string): number {
  let count = 0;
  for (let colon = text.indexOf(':'); colon >= 0; colon = text.indexOf(':', colon + 1)) {
    let before = colon - 1;
    while (isSpace(text.charCodeAt(before))) before--;
    if (text[before] === '"') count++;
  }
  return count;
}

/**
 * Formats an offset in a text as "line 5, column 3", or as "column 3" if the text has only one
 * line.
 */
function formatLocation(text: string, at: number): string {
  const before = text.slice(0, at).split('\n');
  const column = `column ${(before.at(-1) ?? '').length + 1}`;
  return text.trimEnd().includes('\n') ? `line ${before.length}, ${column}` : column;
}

interface Reader {
  readonly text: string;
  at: number;
}

function parseValue(reader: Reader, depth: number): unknown {
  const { text } = reader;
  const at = skipSpace(text, reader.at);
  reader.at = at;
  const first = text[at];
  if (first === '"') return parseString(reader);
  if (first === '{' || first === '[') {
    if (depth === MAX_DEPTH)
      throw new JsonSyntaxError(`expected at most ${MAX_DEPTH} levels of nesting`, null);
    return first === '{' ? parseObject(reader, depth + 1) : parseArray(reader, depth + 1);
  }
  for (const [word, value] of LITERALS) {
    if (!text.startsWith(word, at)) continue;
    reader.at += word.length;
    return value;
  }
  return parseNumber(reader);
}

const LITERALS = [
  ['null', null],
  ['true', true],
  ['false', false],
] as const;

const NUMBER = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y;

function parseNumber(reader: Reader): unknown {
  NUMBER.lastIndex = reader.at;
  const found = NUMBER.exec(reader.text);
  if (!found) throw unexpected(reader.text, reader.at, 'a value');
  const [digits, fraction, exponent] = found;
  reader.at += digits.length;
  return !fraction && !exponent && isRounded(digits) ? digits : Number(digits);
}

function isRounded(integer: string): boolean {
  const number = Number(integer);
  return !Number.isSafeInteger(number) && String(number) !== integer;
}

function parseString(reader: Reader): string {
  const { text, at } = reader;
  let end = text.indexOf('"', at + 1);
  while (end >= 0 && isEscaped(text, end)) end = text.indexOf('"', end + 1);
  if (end < 0) throw new JsonSyntaxError('an unterminated string', at, true);
  reader.at = end + 1;
  const inner = text.slice(at + 1, end);
  if (!ESCAPE_OR_CONTROL.test(inner)) return inner;
  try {
    return JSON.parse(text.slice(at, end + 1)) as string;
  } catch {
    throw new JsonSyntaxError('a string with a line break or an unknown escape', at);
  }
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON strings must not contain control characters
const ESCAPE_OR_CONTROL = /[\\\u0000-\u001f]/;

function isEscaped(text: string, quote: number): boolean {
  let slashes = 0;
  while (text[quote - 1 - slashes] === '\\') slashes++;
  return slashes % 2 === 1;
}

function parseArray(reader: Reader, depth: number): unknown[] {
  const items: unknown[] = [];
  parseItems(reader, ']', () => items.push(parseValue(reader, depth)));
  return items;
}

function parseObject(reader: Reader, depth: number): object {
  const fields = new Map<string, unknown>();
  parseItems(reader, '}', () => {
    const { text, at } = reader;
    if (text[at] !== '"') throw unexpected(text, at, 'a key in double quotes');
    const key = parseString(reader);
    if (fields.has(key))
      throw new JsonSyntaxError(`the key ${JSON.stringify(key)} appears twice`, at);
    reader.at = skipSpace(text, reader.at);
    if (text[reader.at] !== ':') throw unexpected(text, reader.at, 'a colon');
    reader.at++;
    fields.set(key, parseValue(reader, depth));
  });
  return Object.fromEntries(fields);
}

/** Parses comma-separated items from the current opening bracket through the closing `bracket`. */
function parseItems(reader: Reader, bracket: ']' | '}', parseItem: () => void): void {
  const { text } = reader;
  reader.at = skipSpace(text, reader.at + 1);
  while (text[reader.at] !== bracket) {
    parseItem();
    const at = skipSpace(text, reader.at);
    reader.at = at;
    if (text[at] === bracket) break;
    if (text[at] !== ',') throw unexpected(text, at, `a comma or "${bracket}"`);
    reader.at = skipSpace(text, at + 1);
    if (text[reader.at] === bracket)
      throw new JsonSyntaxError(`a trailing comma before "${bracket}"`, at);
  }
  reader.at++;
}

function skipSpace(text: string, from: number): number {
  let at = from;
  while (isSpace(text.charCodeAt(at))) at++;
  return at;
}

const isSpace = (code: number) => code === 32 || code === 10 || code === 13 || code === 9;

const COMMON_MISTAKES: readonly (readonly [RegExp, string])[] = [
  [/^(\/\/|\/\*|#)/, 'a comment, which JSON does not allow'],
  [/^'/, 'a single quote: JSON wants "double quotes"'],
  [/^[“”„‘’«»]/, 'a typographic quote: JSON requires "straight quotes"'],
  [/^```/, 'the marks of a code block: leave them out'],
  [/^-?(NaN|Infinity)\b/, 'a number that JSON does not know: write null'],
  [/^(None|True|False)\b/, 'a word of Python: JSON writes null, true and false'],
];

function unexpected(text: string, at: number, expected: string): JsonSyntaxError {
  const rest = text.slice(at, at + 12);
  if (rest === '')
    return text.trim() === ''
      ? new JsonSyntaxError('not JSON: it is empty', null)
      : new JsonSyntaxError('it ends too early', at, true);
  const mistake = COMMON_MISTAKES.find(([pattern]) => pattern.test(rest));
  return new JsonSyntaxError(
    mistake ? mistake[1] : `expected ${expected}, found ${JSON.stringify([...rest][0])}`,
    at,
  );
}
