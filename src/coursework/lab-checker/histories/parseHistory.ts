import { parseJepsenEvents } from '#engine/export/jepsen/read';
import { formatParseError, ParseError } from '#engine/scenario/format/parseError';
import { exceedsSizeLimit } from '#engine/scenario/format/safeJson';
import type { HistoryOperation } from '#protocols/api/callHistory';
import { type LogEntry, parseLogEntries, readJsonItems } from '../lines/logEntries.ts';
import { parseEdn } from './edn.ts';
import { parseCalls } from './parseCalls.ts';

export interface History {
  readonly operations: readonly HistoryOperation[];
  /** The writes that a Jepsen history logs as failed, which are not among the operations. */
  readonly failedWrites?: readonly HistoryOperation[];
}

export type HistoryParseResult =
  ({ readonly ok: true } & History) | { readonly ok: false; readonly reason: string };

/**
 * Parses an untrusted history and never throws. Accepts one call per line (see `docs/commands.md`)
 * or Jepsen events in JSON or EDN, ignoring logger output around them. One invalid call rejects the
 * whole history, because others may depend on it.
 */
export function parseHistory(text: string): HistoryParseResult {
  if (exceedsSizeLimit(text)) return toFailure('expected at most 5 MiB');
  if (looksLikeEdn(text)) return parseEdnHistory(text);
  if (looksLikeJepsenTable(text))
    return toFailure("this is Jepsen's history.txt: use history.edn from the same folder");
  const { entries, unread } = parseLogEntries(text);
  const [bad] = unread;
  const isJepsen = hasJepsenEvents(entries);
  const isTruncated = bad?.isTruncated === true && bad.line > (entries.at(-1)?.line ?? 0);
  // A truncated reply can be treated as never received, but a truncated call may have taken effect.
  if (bad && !(isJepsen && isTruncated)) return toFailure(`line ${bad.line}: ${bad.reason}`);
  const skipped = findSkippedCall(text);
  if (skipped !== null)
    return toFailure(
      `line ${skipped}: cannot read this call: expected one JSON list, or one JSON object on each line`,
    );
  if (text.trim() === '') return toFailure('the file is empty');
  if (entries.length === 0) return toFailure('no line holds a call: expected {"client":…} in it');
  return isJepsen ? parseJepsenHistory(entries) : parseCalls(entries);
}

const hasJepsenEvents = (entries: readonly LogEntry[]): boolean =>
  entries.some(({ fields }) => fields.has('type') && fields.has('process'));

/**
 * Returns the location of a call in the file of a valid history, such as "lines 5 and 6". If the
 * whole history is on one line, it gives entry numbers instead.
 * @param index the call's index among the history's operations
 */
export function locateCall(text: string, operation: HistoryOperation, index: number): string {
  const json = looksLikeEdn(text) ? null : parseLogEntries(text).entries;
  const entries = json ?? parseEdn(text);
  // The times of a Jepsen call are the indices of its two events.
  const isJepsen = json === null || hasJepsenEvents(json);
  const indices = isJepsen ? [operation.call, operation.return ?? operation.call] : [index];
  const isOneLine = entries.length > 1 && entries[0]?.line === entries.at(-1)?.line;
  const numbers = [...new Set(indices.map((at) => (isOneLine ? at + 1 : entries[at]?.line)))];
  const [one, several] = isOneLine ? ['entry', 'entries'] : ['line', 'lines'];
  return `${numbers.length > 1 ? several : one} ${numbers.join(' and ')}`;
}

const toFailure = (reason: string): HistoryParseResult => ({ ok: false, reason });

/**
 * Matches the key that names a call's client or process, in JSON or EDN. Every call has such a key.
 */
const CALLER_KEY = /"(process|client)"\s*:|[{,\s]:process\s/i;

/**
 * Returns the number of the first line that contains part of a call but would be skipped as
 * unrelated logger output, or null if there is none.
 */
function findSkippedCall(text: string): number | null {
  const lines = text.split('\n');
  for (const { type, line } of readJsonItems(text))
    if (type !== 'events' && type !== 'invalid' && CALLER_KEY.test(lines[line - 1] ?? ''))
      return line;
  return null;
}

/**
 * Matches the start of an EDN history: a map that begins with a keyword. Comments and type tags may
 * precede the map.
 */
const EDN = /^\s*(?:;[^\n]*\s+)*(?:[[(]\s*(?:;[^\n]*\s+)*)?(?:#[\w.]+\s*)?\{\s*:[a-z]/i;

export const looksLikeEdn = (text: string): boolean => EDN.test(text.slice(0, 20_000));

/**
 * Whether the text is Jepsen's human-readable history.txt, a table whose columns are process, type,
 * function and value.
 */
export const looksLikeJepsenTable = (text: string): boolean =>
  /^\s*(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:/.test(text.slice(0, 20_000));

function parseEdnHistory(text: string): HistoryParseResult {
  try {
    const forms = parseEdn(text);
    const read = parseJepsenEvents(forms.map(({ value }) => value));
    return withLineNumber(read, forms);
  } catch (error) {
    if (error instanceof ParseError) return toFailure(error.reason);
    throw error;
  }
}

function parseJepsenHistory(entries: readonly LogEntry[]): HistoryParseResult {
  const events = entries.map(({ fields }) => Object.fromEntries(fields));
  return withLineNumber(parseJepsenEvents(events), entries);
}

/**
 * Converts the result of parsing Jepsen events. An error is prefixed with the event's line number,
 * as in "line 12: /11/type: expected …".
 */
function withLineNumber(
  read: ReturnType<typeof parseJepsenEvents>,
  events: readonly { readonly line: number }[],
): HistoryParseResult {
  if (read.ok) return read;
  const isOnLines = events.length > 1 && events[0]?.line !== events[1]?.line;
  const line = (isOnLines && events[Number(read.pointer.split('/')[1])]?.line) || null;
  return toFailure(`${line === null ? '' : `line ${line}: `}${formatParseError(read)}`);
}
