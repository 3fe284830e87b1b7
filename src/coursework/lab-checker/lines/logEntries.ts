import { isObject } from '#engine/scenario/format/primitiveSchemas';
import { JsonSyntaxError, parseJsonAt, parseJsonLineAt } from '#lib/parseJson';

import type { ClientEvent } from '../properties/clientHistory.ts';
import type { UnknownField } from './fieldNames.ts';
import { describesPaxosEvent, hasEventKey, hasMessageShape } from './messageShapes.ts';
import { parseTestOutput, type TestOutput } from './testOutput.ts';

export interface TextFile {
  readonly name: string;
  readonly text: string;
  /** Lines that were blanked because they contain invalid bytes. */
  readonly undecodableLines?: readonly number[];
  /** Those of them that look like Paxos messages. */
  readonly undecodableMessages?: readonly number[];
  /** Lines to treat as damaged, although they can be read. */
  readonly suspectLines?: readonly number[];
  /** The file is being written, and its incomplete last line was held back. */
  readonly hasPendingLine?: boolean;
}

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
  /** Other output has landed inside it. */
  readonly isDamaged?: boolean;
  /** It lacks a part that a field with an unknown name may hold. */
  readonly field?: UnknownField | undefined;
  readonly obstacle?: Obstacle;
}

/** What keeps a message from being read, where mapping one more field would not help. */
export type Obstacle = 'unread-votes' | 'no-command' | 'unsound-mapping' | 'shared-class';

/** Why a DSLabs log may not show every message. Each has another remedy. */
export type MessageGap =
  /** A receipt has no send. */
  | 'unsent'
  /** A message is not read, and may have a ballot. */
  | 'skipped'
  /** A message is not read, and has log entries. */
  | 'skipped-log'
  /** A message that prints no fields is not read. */
  | 'unprinted'
  /** The user's pattern has matched a message, so only its groups are read. */
  | 'pattern';

/** What one non-empty line means. In JSON, each value counts as a line. */
export type ClassifiedLine = { readonly line: number; readonly gap?: MessageGap } & (
  | TestOutput
  | {
      readonly type: 'events';
      /** A broadcast or a list of decisions gives several. */
      readonly entries: readonly LogEntry['fields'][];
      readonly before: string;
      readonly client?: ClientEvent;
      /** What the line's pattern assumes about it. */
      readonly assumes?: string | undefined;
    }
  | ({ readonly type: 'invalid'; readonly isDebugOutput?: boolean } & UnparsedLine)
  /** Other text, or a message whose name maps to no kind. */
  | {
      readonly type: 'unknown';
      readonly name?: string;
      readonly isMessage?: boolean;
      readonly isAboutPaxos?: boolean;
    }
);

/** Collects the objects of {@link readJsonItems}, and the lines on which one is malformed. */
export function parseLogEntries(text: string): { entries: LogEntry[]; unread: UnparsedLine[] } {
  const [entries, unread] = [[] as LogEntry[], [] as UnparsedLine[]];
  for (const item of readJsonItems(text)) {
    if (item.type === 'invalid') unread.push(item);
    if (item.type === 'events')
      for (const fields of item.entries)
        entries.push({ line: item.line, fields, before: item.before });
  }
  return { entries, unread };
}

/**
 * Extracts JSON objects from text: one per line, surrounded by any logger or test output; an array
 * of objects; or objects that span several lines.
 */
export function readJsonItems(text: string): Iterable<ClassifiedLine> {
  if (isOnePerLine(text)) return readLines(text);
  const error = findSyntaxError(text);
  return error === null ? readDocument(text) : readMixedText(text, error);
}

/** Reports why the text is not pure JSON only if it starts like JSON and no line holds any. */
function* readMixedText(text: string, error: JsonSyntaxError): Generator<ClassifiedLine> {
  let hasJson = false;
  for (const item of readLines(text)) {
    hasJson ||= item.type === 'events' || item.type === 'invalid';
    yield item;
  }
  if (!hasJson && JSON_DOCUMENT_START.test(text))
    yield { type: 'invalid', ...toUnparsedLine(error, text) };
}

/** Unlike `split`, does not keep all lines in memory at once. */
export function* splitLines(text: string): Generator<string> {
  for (let start = 0; start < text.length;) {
    const end = text.indexOf('\n', start);
    const content = text.slice(start, end < 0 ? text.length : end);
    start += content.length + 1;
    yield content;
  }
}

/** Whether every line starts and ends like an object. */
function isOnePerLine(text: string): boolean {
  for (const raw of splitLines(text)) {
    const content = raw.endsWith('\r') ? raw.slice(0, -1) : raw;
    if (content !== '' && (content[0] !== '{' || content[content.length - 1] !== '}')) return false;
  }
  return true;
}

function findSyntaxError(text: string): JsonSyntaxError | null {
  try {
    for (const _item of readDocument(text));
    return null;
  } catch (error) {
    if (error instanceof JsonSyntaxError) return error;
    throw error;
  }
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

/**
 * Reads pure JSON, allowing comments and code fences between values.
 * @throws JsonSyntaxError
 */
function* readDocument(text: string): Generator<ClassifiedLine> {
  // Bounded, because matching megabytes of blanks at once can overflow the engine's stack.
  const filler = /[\s,\uFEFF]{1,4096}|\/\/[^\n]*|#[^\n]*|```\w*/y;
  let [at, line] = [0, 1];
  const skip = () => {
    const start = at;
    for (filler.lastIndex = at; filler.test(text);) at = filler.lastIndex;
    line += countNewlines(text.slice(start, at));
  };
  skip();
  const isList = text[at] === '[';
  if (isList) at++;
  let previousLine = 0;
  for (skip(); at < text.length && !(isList && text[at] === ']'); skip()) {
    const { value, end } = (line > previousLine ? parseJsonLineAt : parseJsonAt)(text, at);
    previousLine = line;
    yield isObject(value)
      ? { type: 'events', line, entries: [getLowercaseFields(value)], before: '' }
      : { type: 'invalid', line, reason: 'expected an object' };
    line += countNewlines(text.slice(at, end));
    at = end;
  }
  if (isList) {
    at++;
    skip();
  }
  if (at < text.length) throw new JsonSyntaxError('expected nothing after the list', at);
}

export function countNewlines(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

/** Reads the objects on each line, up to the first malformed one. */
function* readLines(text: string): Generator<ClassifiedLine> {
  let line = 0;
  for (const content of splitLines(text)) {
    line++;
    if (content.trim() === '') continue;
    let at = findObjectStart(content, 0);
    if (at < 0) yield { line, ...(parseTestOutput(content) ?? readText(content)) };
    const before = content.slice(0, at);
    try {
      for (let parse = parseJsonLineAt; at >= 0; parse = parseJsonAt) {
        const { value, end } = parse(content, at);
        yield { type: 'events', line, entries: [getLowercaseFields(value as object)], before };
        at = findObjectStart(content, end);
      }
    } catch (error) {
      if (!(error instanceof JsonSyntaxError)) throw error;
      const { isTruncated } = error;
      const isDebugOutput = !isTruncated && !hasEventKey(content);
      yield {
        type: 'invalid',
        line,
        reason: error.formatLine(content),
        isTruncated,
        isDebugOutput,
      };
    }
  }
}

/** Text about Paxos counts as not understood, because it may be the real log if there is much of it. */
function readText(
  content: string,
): { type: 'unknown'; isMessage: boolean; isAboutPaxos: true } | { type: 'irrelevant' } {
  // Two writers at once can tear an object, so that a line holds only its end.
  const isMessage = hasEventKey(content) && content.includes('}');
  return isMessage || hasMessageShape(content) || describesPaxosEvent(content)
    ? { type: 'unknown', isMessage, isAboutPaxos: true }
    : { type: 'irrelevant' };
}

/** An object starts with a quoted key. Other braces are ordinary log text. */
const OBJECT_START = /\{\s*["'“]/g;

/** Returns -1 if there is none. */
function findObjectStart(text: string, from: number): number {
  if (text.startsWith('{"', from)) return from;
  OBJECT_START.lastIndex = from;
  return OBJECT_START.exec(text)?.index ?? -1;
}

export const mayHoldJson = ({ text }: TextFile): boolean => findObjectStart(text, 0) >= 0;

/** Keys are case-insensitive, because Go capitalizes field names. */
export function getLowercaseFields(object: object): ReadonlyMap<string, unknown> {
  const fields = new Map<string, unknown>();
  for (const key in object) {
    const { size } = fields;
    fields.set(key.toLowerCase(), (object as Record<string, unknown>)[key]);
    if (fields.size === size)
      throw new JsonSyntaxError(`the key ${JSON.stringify(key)} appears twice`, 0);
  }
  return fields;
}
