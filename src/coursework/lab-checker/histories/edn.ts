import { ParseError } from '#engine/scenario/format/parseError';

/** The text ends inside a form, as happens when a process is killed. */
class TruncatedError extends ParseError {}

const MAX_DEPTH = 32;

/**
 * Parses a sequence of EDN forms, or one vector of them, into plain data. Maps become objects;
 * lists, vectors and sets become arrays; keywords become strings. A truncated last form is ignored.
 * @throws ParseError
 */
export function parseEdn(text: string): unknown[] {
  const reader = { text, at: 0 };
  const forms: unknown[] = [];
  skip(reader);
  const isList = text[reader.at] === '[';
  if (isList) reader.at++;
  try {
    for (
      skip(reader);
      reader.at < text.length && !(isList && text[reader.at] === ']');
      skip(reader)
    )
      forms.push(formOf(reader, 0));
  } catch (error) {
    if (!(error instanceof TruncatedError) || forms.length === 0) throw error;
  }
  return forms;
}

interface Reader {
  readonly text: string;
  at: number;
}

/** Commas are whitespace, `;` starts a comment and `#_` discards the next form. */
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
  if (at >= text.length) throw new TruncatedError('', 'not EDN: it ends too early');
  const open = text.startsWith('#{', at) ? '#{' : (text[at] as string);
  if (Object.hasOwn(CLOSING, open)) {
    reader.at += open.length;
    const items = itemsOf(reader, CLOSING[open as keyof typeof CLOSING], depth + 1);
    return open === '{' ? objectOf(items) : items;
  }
  if (open === '"') return textOf(reader);
  ATOM.lastIndex = at;
  const [atom] = ATOM.exec(text) ?? [];
  if (atom === undefined)
    throw new ParseError('', `not EDN: found ${open} (line ${lineOf(text, at)})`);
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
    throw new ParseError('', `not EDN: a text with an unknown escape (line ${lineOf(text, at)})`);
  }
}

const CONSTANTS = new Map<string, unknown>([
  ['nil', null],
  ['true', true],
  ['false', false],
]);

/** Integers beyond 2^53 are kept as strings. */
function atomOf(atom: string): unknown {
  if (CONSTANTS.has(atom)) return CONSTANTS.get(atom);
  if (atom.startsWith(':')) return atom.slice(1);
  const [, digits] = /^([+-]?\d+)N?$/.exec(atom) ?? [];
  if (digits !== undefined) return Number.isSafeInteger(Number(digits)) ? Number(digits) : digits;
  return /^[+-]?\d/.test(atom) && Number.isFinite(Number(atom)) ? Number(atom) : atom;
}

const lineOf = (text: string, at: number) => text.slice(0, at).split('\n').length;
