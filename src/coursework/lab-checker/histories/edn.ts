import { ParseError } from '#engine/scenario/format/parseError';
import { countNewlines } from '../lines/logEntries.ts';

/** Thrown if the text ends inside an EDN form, as happens when the writing process is killed. */
class TruncatedError extends ParseError {}

const MAX_DEPTH = 32;

export interface EdnForm {
  readonly value: unknown;
  /** The number of the line on which the form starts, counted from 1. */
  readonly line: number;
}

/**
 * Parses a sequence of EDN forms, or one vector or list of them, into plain data. Maps become objects;
 * lists, vectors and sets become arrays; keywords become strings. A truncated last form is ignored.
 * @throws ParseError, whose reason begins with the line
 */
export function parseEdn(text: string): EdnForm[] {
  const reader = { text, at: 0 };
  const forms: EdnForm[] = [];
  let [start, line] = [0, 1];
  function goToNextForm(): void {
    skip(reader);
    line += countNewlines(text.slice(start, reader.at));
    start = reader.at;
  }

  try {
    goToNextForm();
    const open = text[start];
    const end = open === '[' || open === '(' ? CLOSING[open] : undefined;
    if (end) reader.at++;
    for (goToNextForm(); start < text.length && text[start] !== end; goToNextForm())
      forms.push({ value: formOf(reader, 0), line });
    reader.at++;
    goToNextForm();
    if (start < text.length)
      throw new ParseError(
        '',
        `expected nothing after the closing ${end}: put all events inside it`,
      );
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    // A missing bracket or quote earlier in the text also makes a form run to the end of the text.
    const isLastForm = forms.length > 0 && isOneEvent(text.slice(start));
    if (!(error instanceof TruncatedError && isLastForm))
      throw new ParseError('', `line ${line}: ${error.reason}`);
  }
  return forms;
}

/**
 * Matches the beginning of a truncated EDN map, optionally after a type tag. The capture group is
 * the rest of the text from the first nested map on.
 */
const CUT_MAP = /^(?:#[\w.]*\s*)?(?:\{[^{]*(\{.*)?)?$/s;

/**
 * Whether an unfinished EDN form is a single event. A nested map that begins a line or has a
 * `:process` key is taken to be a further event.
 */
function isOneEvent(form: string): boolean {
  const match = CUT_MAP.exec(form);
  return match !== null && !match[1]?.includes(':process') && !form.includes('\n{');
}

interface Reader {
  readonly text: string;
  at: number;
}

/**
 * Advances the reader past whitespace and comments. In EDN, commas are whitespace, `;` starts a
 * comment and `#_` discards the next form.
 */
function skip(reader: Reader): void {
  for (;;) {
    SPACE.lastIndex = reader.at;
    while (SPACE.test(reader.text)) reader.at = SPACE.lastIndex;
    if (!reader.text.startsWith('#_', reader.at)) return;
    reader.at += 2;
    formOf(reader, 0);
  }
}

const SPACE = /[\s,\uFEFF]{1,4096}|;[^\n]*/y;
const CLOSING = { '(': ')', '[': ']', '{': '}', '#{': '}' } as const;
const ATOM = /[^\s,;"()[\]{}]+/y;

function formOf(reader: Reader, depth: number): unknown {
  skip(reader);
  const { text, at } = reader;
  if (depth > MAX_DEPTH)
    throw new ParseError('', `expected at most ${MAX_DEPTH} levels of nesting`);
  if (at >= text.length) throw new TruncatedError('', 'not EDN: a bracket is not closed');
  const open = text.startsWith('#{', at) ? '#{' : (text[at] as string);
  if (Object.hasOwn(CLOSING, open)) {
    reader.at += open.length;
    const items = itemsOf(reader, CLOSING[open as keyof typeof CLOSING], depth + 1);
    // Deeper maps, such as a printed exception, need not be proper EDN.
    if (open === '{' && depth === 0 && items.length % 2 === 1)
      throw new ParseError('', 'not EDN: a key in a map has no value');
    return open === '{' ? objectOf(items) : items;
  }
  if (open === '"') return textOf(reader);
  ATOM.lastIndex = at;
  const [atom] = ATOM.exec(text) ?? [];
  if (atom === undefined) throw new ParseError('', `not EDN: found ${open}`);
  reader.at += atom.length;
  // Ignores type tags such as #jepsen.history.Op.
  return atom.startsWith('#') ? formOf(reader, depth) : atomOf(atom);
}

function itemsOf(reader: Reader, end: string, depth: number): unknown[] {
  const items: unknown[] = [];
  for (skip(reader); reader.text[reader.at] !== end; skip(reader))
    items.push(formOf(reader, depth));
  reader.at++;
  return items;
}

function objectOf(items: readonly unknown[]): object {
  const fields = new Map<string, unknown>();
  for (let i = 0; i < items.length; i += 2) {
    const key = String(items[i]);
    if (fields.has(key))
      throw new ParseError('', `the key ${JSON.stringify(key)} stands in a map twice`);
    fields.set(key, items[i + 1]);
  }
  return Object.fromEntries(fields);
}

function textOf(reader: Reader): string {
  const { text, at } = reader;
  let end = at + 1;
  while (end < text.length && text[end] !== '"') end += text[end] === '\\' ? 2 : 1;
  if (end >= text.length) throw new TruncatedError('', 'not EDN: a text has no end');
  reader.at = end + 1;
  const inner = text.slice(at + 1, end);
  try {
    // EDN strings may contain literal line breaks.
    return JSON.parse(`"${inner.replace(/[\n\r\t]/g, (it) => JSON.stringify(it).slice(1, -1))}"`);
  } catch {
    throw new ParseError('', 'not EDN: a text with an unknown escape');
  }
}

const CONSTANTS = new Map<string, unknown>([
  ['nil', null],
  ['true', true],
  ['false', false],
]);

/**
 * Converts an EDN token to null, a boolean, a number or a string. Integers beyond 2^53 are kept as
 * strings.
 */
function atomOf(atom: string): unknown {
  if (CONSTANTS.has(atom)) return CONSTANTS.get(atom);
  if (atom.startsWith(':')) return atom.slice(1);
  const [, digits] = /^([+-]?\d+)N?$/.exec(atom) ?? [];
  if (digits !== undefined) return Number.isSafeInteger(Number(digits)) ? Number(digits) : digits;
  return /^[+-]?\d/.test(atom) && Number.isFinite(Number(atom)) ? Number(atom) : atom;
}
