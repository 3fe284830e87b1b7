/*
 * Parses the cells and pasted rows of the *Set up a log* grid. It accepts the notations that are
 * common on lecture slides, such as `a=1`, `put(a,1)` and `A 1.S2`.
 */

import { LOG_GRID } from '#engine/scenario/format/limits';
import type { TypedCell } from '#engine/scenario/format/types';
import type { KvRequest } from '#protocols/shared/kv/index';
import { NO_OP } from '#protocols/shared/value';
import type { Cell } from './log.ts';

const MAX_ROUND = 20;

const NAME = String.raw`[\p{L}\p{N}][\p{L}\p{M}\p{N}_']*`;
const VALUE = String.raw`[^\s=@,()"“”]+`;
const BALLOT = String.raw`(\d+)\.S?(\d+)`;
const QUOTE = '["“”]?';

const matchWhole = (pattern: string): RegExp => new RegExp(`^(?:${pattern})$`, 'iu');

const HOLE = matchWhole(String.raw`[_\p{Pd}]*`);
const BALLOT_ALONE = matchWhole(String.raw`@?\s*${BALLOT}`);
const WITH_BALLOT = matchWhole(String.raw`(.*?)(?:\s*[@,]\s*|\s+)${BALLOT}`);
const WRITE = matchWhole(String.raw`(${NAME})\s*(\+?)=\s*(${VALUE})`);
const WRITE_CALL = matchWhole(
  String.raw`(put|append)\s*\(\s*${QUOTE}(${NAME})${QUOTE}\s*,\s*${QUOTE}(${VALUE})${QUOTE}\s*\)`,
);
const GET = matchWhole(String.raw`get\s+(${NAME})|get\s*\(\s*${QUOTE}(${NAME})${QUOTE}\s*\)`);
const NO_OP_WORD = matchWhole(String.raw`no[\p{Pd}_ ]?op`);
const PLAIN_VALUE = matchWhole(`(?!(?:get|put|append)$)${NAME}`);

/** The request that a text such as `a=1`, `append(a,2)` or `get a` stands for, or null. */
export function parseRequest(text: string): KvRequest | null {
  const [, call, key = '', value = ''] = WRITE_CALL.exec(text) ?? [];
  if (call) return { op: call.toLowerCase() === 'put' ? 'put' : 'append', key, value };
  const get = GET.exec(text);
  if (get) return { op: 'get', key: get[1] ?? get[2] ?? '', value: '' };
  const [, target, plus, written = ''] = WRITE.exec(text) ?? [];
  return target ? { op: plus ? 'append' : 'put', key: target, value: written } : null;
}

function parseLabel(text: string): string | null {
  if (NO_OP_WORD.test(text)) return NO_OP;
  const request = parseRequest(text);
  if (!request) return PLAIN_VALUE.test(text) ? text : null;
  const { op, key, value } = request;
  return op === 'get' ? `get ${key}` : `${key}${op === 'put' ? '=' : '+='}${value}`;
}

/** Returns the cell, null for a hole, or a sentence that says why the text cannot be read. */
export function parseCell(
  { text, decided: isDecided = false }: TypedCell,
  serverCount: number,
): Cell | null | string {
  if (text.length > LOG_GRID.textLength)
    return `A cell holds at most ${LOG_GRID.textLength} characters.`;
  const bare = text.trim().replace(/^\(\s*(.*?)\s*\)$/, '$1');
  if (HOLE.test(bare)) return null;
  if (BALLOT_ALONE.test(bare)) return 'A ballot needs a value before it, as in A 1.S2.';
  const [, entry = bare, round, server] = WITH_BALLOT.exec(bare) ?? [];
  const label = parseLabel(entry);
  if (label === null)
    return 'This cannot be read. Write a=1, a+=2, get a, no-op or a name such as A. A ballot such as 1.S2 may follow.';
  if (round === undefined) return { label, ballot: null, isDecided };
  const ballot = { round: Number(round), server: Number(server) };
  if (ballot.server < 1 || ballot.server > serverCount)
    return `The ballot names S${server}, but the servers are S1 to S${serverCount}.`;
  if (ballot.round < 1 || ballot.round > MAX_ROUND)
    return `A ballot’s round must be between 1 and ${MAX_ROUND}.`;
  return { label, ballot, isDecided };
}

/** One line of pasted text. */
export interface PastedRow {
  /** The server that the line names at its start, as in "S2: A, B". */
  readonly server: number | null;
  /** The text of each cell in the line. It is empty for a hole. */
  readonly cells: readonly string[];
}

const ROW_NAME = /^ *(?:S|Server ?)(\d)(?: *: *[\t|]?| *[\t|]| +(?!@|\d+\.))/i;

/** Splits text from a spreadsheet or a slide into rows and cells. */
export function parseRows(text: string): readonly PastedRow[] {
  return text
    .replace(/[\r\n]+$/, '')
    .split(/\r\n?|\n/)
    .map((line) => {
      const [name = '', server] = ROW_NAME.exec(line) ?? [];
      const cells = splitCells(line.slice(name.length)).map((cell) => cell.trim());
      return {
        server: server === undefined ? null : Number(server),
        cells: cells.map((cell) => (HOLE.test(cell) ? '' : cell)),
      };
    });
}

/** Splits a line at its tabs, or else at its bars, its commas or its spaces. */
function splitCells(line: string): readonly string[] {
  if (line.includes('\t')) return line.split('\t');
  const row = line.trim().replace(/^\[(.*)\]$|^\|(.*)\|$/, '$1$2');
  if (row.includes('|')) return row.split('|');
  // The comma in `put(a, 1)` or `(A, 1.2)` separates no cells, and neither does one before a ballot.
  const parts = row.split(/,(?![^(]*\)|\s*\d+\.S?\d)/i);
  if (parts.length > 1) return parts;
  return row.split(/(?<![=@,]|\bget|\bno)\s+(?![\s=@]|\+=|[^(]*\)|\d+\.S?\d)/i);
}
