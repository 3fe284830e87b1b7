import { JsonSyntaxError, parseJsonAt } from '../lib/parseJson';
import { isObject } from '../scenario/format/primitiveSchemas';

/** One JSON object from a file, with lowercase keys. */
export interface LogEntry {
  /** 1-based line on which the object starts. */
  readonly line: number;
  readonly fields: ReadonlyMap<string, unknown>;
  /** The logger's prefix on that line. */
  readonly before: string;
}

export interface UnparsedLine {
  readonly line: number;
  readonly reason: string;
  /** The line ends in the middle of an object. */
  readonly isTruncated?: boolean;
}

export interface ParsedLogEntries {
  readonly entries: readonly LogEntry[];
  /** Lines that look like entries but could not be parsed. */
  readonly unread: readonly UnparsedLine[];
  /** Lines on which a test runner announces a test. */
  readonly tests: readonly { readonly line: number; readonly title: string }[];
  /** The name on each line whose message maps to no kind. */
  readonly unknownNames?: readonly string[];
  /** Number of non-empty lines or, for a pure JSON file, of its values. */
  readonly lines: number;
}

/**
 * Extracts JSON objects from text: one per line, surrounded by any logger or test output; an array
 * of objects; or objects that span several lines.
 */
export function parseLogEntries(text: string): ParsedLogEntries {
  const whole = parseJsonDocument(text);
  if (!(whole instanceof JsonSyntaxError)) return { ...whole, tests: [] };
  const lines = parseLines(text);
  const isJsonDocument =
    lines.entries.length + lines.unread.length === 0 && JSON_DOCUMENT_START.test(text);
  return isJsonDocument ? { ...lines, unread: [toUnparsedLine(whole, text)] } : lines;
}

/** Matches an object or an array of objects, but not a log prefix such as "[INFO]". */
const JSON_DOCUMENT_START = /^\s*(\[\s*)?\{/;

function toUnparsedLine(error: JsonSyntaxError, text: string): UnparsedLine {
  const at = error.at ?? 0;
  const start = text.lastIndexOf('\n', at - 1) + 1;
  const [content = ''] = text.slice(start).split('\n', 1);
  const onLine = new JsonSyntaxError(error.message, error.at === null ? null : at - start);
  return { line: 1 + countNewlines(text.slice(0, start)), reason: onLine.formatLine(content) };
}

/** Parses pure JSON, allowing comments and code fences between values. */
function parseJsonDocument(text: string): Omit<ParsedLogEntries, 'tests'> | JsonSyntaxError {
  const entries: LogEntry[] = [];
  const unread: UnparsedLine[] = [];
  const between = /(?:[\s,\uFEFF]|\/\/[^\n]*|#[^\n]*|```\w*)*/y;
  let [at, line] = [0, 1];
  const skip = () => {
    between.lastIndex = at;
    const [space = ''] = between.exec(text) ?? [];
    at += space.length;
    line += countNewlines(space);
  };
  skip();
  const isList = text[at] === '[';
  if (isList) at++;
  try {
    for (skip(); at < text.length && !(isList && text[at] === ']'); skip()) {
      const { value, end } = parseJsonAt(text, at);
      if (isObject(value)) entries.push({ line, fields: getLowercaseFields(value), before: '' });
      else unread.push({ line, reason: 'expected an object' });
      line += countNewlines(text.slice(at, end));
      at = end;
    }
  } catch (error) {
    if (error instanceof JsonSyntaxError) return error;
    throw error;
  }
  if (isList) {
    at++;
    skip();
  }
  if (at < text.length) return new JsonSyntaxError('expected nothing more behind the list', at);
  return { entries, unread, lines: entries.length + unread.length };
}

function countNewlines(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

/**
 * Test headers printed by the labs' tools: "Test: Single proposer ...", "=== RUN   TestBasic",
 * "TEST 2.1: …".
 */
const TEST = /^(?:\W*|=== RUN\s+)(Test\b.*|Test\w+|TEST\b.*)$/;

export function findTestTitle(line: string): string | null {
  return TEST.exec(line.trimEnd())?.[1] ?? null;
}

function parseLines(text: string): ParsedLogEntries {
  const [entries, unread, tests] = [
    [] as LogEntry[],
    [] as UnparsedLine[],
    [] as ParsedLogEntries['tests'][number][],
  ];
  let lines = 0;
  for (const [index, content] of text.split('\n').entries()) {
    if (content.trim() === '') continue;
    const line = index + 1;
    const { found, problem } = objectsIn(content);
    lines += Math.max(1, found.length);
    entries.push(...found.map((object) => ({ line, ...object })));
    if (problem)
      unread.push({ line, reason: problem.formatLine(content), isTruncated: problem.isTruncated });
    const title = found.length === 0 && !problem ? findTestTitle(content) : null;
    if (title !== null) tests.push({ line, title });
  }
  return { entries, unread, tests, lines };
}

/** An object starts with a quoted key. Other braces are ordinary log text. */
const OBJECT_START = /\{\s*["'“]/g;

/** Parses the objects on a line, stopping at the first malformed one. */
function objectsIn(content: string): {
  found: Omit<LogEntry, 'line'>[];
  problem: JsonSyntaxError | null;
} {
  const found: Omit<LogEntry, 'line'>[] = [];
  OBJECT_START.lastIndex = 0;
  let before: string | null = null;
  for (let next = OBJECT_START.exec(content); next; next = OBJECT_START.exec(content)) {
    try {
      const { value, end } = parseJsonAt(content, next.index);
      before ??= content.slice(0, next.index);
      found.push({ fields: getLowercaseFields(value as object), before });
      OBJECT_START.lastIndex = end;
    } catch (error) {
      if (error instanceof JsonSyntaxError) return { found, problem: error };
      throw error;
    }
  }
  return { found, problem: null };
}

/** Keys are case-insensitive, because Go capitalizes field names. */
export function getLowercaseFields(object: object): ReadonlyMap<string, unknown> {
  const fields = new Map<string, unknown>();
  for (const [key, value] of Object.entries(object)) {
    const name = key.toLowerCase();
    if (fields.has(name))
      throw new JsonSyntaxError(`the key ${JSON.stringify(key)} stands here twice`, 0);
    fields.set(name, value);
  }
  return fields;
}
