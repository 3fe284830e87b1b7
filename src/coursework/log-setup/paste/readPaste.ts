/*
 * Reads a text that is pasted into the grid of *Set up a log*, and decides which cells it fills. A
 * text with two reasonable readings is refused, and anything that was assumed is reported.
 */

import { max, min, range, sort } from 'd3-array';
import { LOG_GRID } from '#engine/scenario/format/limits';
import { shortenText } from '#lib/shortenText';
import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import { formatList } from '#protocols/shared/ruleText';
import { type Address, formatAddress } from '#simulator/address';
import { findSeparator, type Row, splitCellsAt } from '../../tables/layout.ts';
import { getNumbers, toKey } from '../../tables/names.ts';
import type { CellPlace } from '../log.ts';
import {
  cleanLogText,
  isHole,
  isPhrase,
  isSlotMap,
  openBrackets,
  parseCell,
  readCellText,
} from '../spelling.ts';
import { describePaste } from './describePaste.ts';
import { getKind, isCounting, isNumber, PasteError, trimRow } from './labels.ts';
import { splitPastedRows } from './pastedRows.ts';
import { type PastedTable, readPastedTable } from './pastedTable.ts';
import { getValue, hasWordElsewhere, refusePhrase } from './spacedLines.ts';

/** The grid and the cell into which a text is pasted. */
export interface PasteTarget extends CellPlace {
  readonly protocol: ProtocolName;
  readonly size: number;
}

export interface PastedLog {
  /** The cells to write. A hole has an empty text. */
  readonly cells: readonly (CellPlace & { readonly text: string })[];
  /** Whether the paste is a whole table, which replaces everything in the grid. */
  readonly isWhole: boolean;
  /** The number of servers that the grid has afterwards. */
  readonly size: number;
  /** Sentences for the user on what was assumed and what changed. */
  readonly note: string;
}

/** The longest text that is read. A full grid with every cell at its limit has a quarter of this. */
export const MAX_PASTE_LENGTH = 10_000;
/** The most words that are read. Reading a word is slow enough that a page of prose would show. */
const MAX_WORDS = 600;
const MAX_SERVERS = Math.max(...LOG_GRID.sizes);
const GRID_LIMITS = `The grid has at most ${MAX_SERVERS} rows of ${LOG_GRID.slots} cells.`;

/** Whether a pasted text is one cell or part of one, which a field can take like typed text. */
export function isOneCell(pasted: string): boolean {
  const text = pasted.trim();
  if (text.length > LOG_GRID.textLength || /[\t|;]/.test(pasted) || /[\r\n]/.test(text))
    return false;
  const value = getValue(text);
  if (value !== undefined) return !isPhrase(value);
  return (
    isHole(text) ||
    !((/[\s,:]/.test(text) && (text.includes(')') || !text.includes('('))) || isSlotMap(text))
  );
}

/** Splits the rows that are written between brackets, as `[A, B]` or `{1->A, 2->B}`. */
function openRows(table: PastedTable): PastedTable {
  const texts = table.rows.map((row) => (trimRow(row).length === 1 ? (row[0] as string) : ''));
  if (!texts.some(isSlotMap)) {
    const rows = table.rows.map((row, i) => {
      const text = texts[i] as string;
      const inside =
        typeof readCellText(text) === 'string' && /^[[{]/.test(text) && openBrackets(text);
      return inside ? (splitPastedRows(inside).rows[0] ?? []) : row;
    });
    return { ...table, rows };
  }
  const maps = table.rows.map((row, i) => {
    const text = texts[i] as string;
    if (row.every(isHole)) return new Map<number, string>();
    const inside = (isSlotMap(text) && openBrackets(text)) || '';
    const entries = splitCellsAt(inside, findSeparator(inside) ?? /,/).map(
      (entry) => /^(\d+)\s*(?:[-=]>|[→↦⇒:])\s*(.*)$/.exec(entry) ?? [],
    );
    const map = new Map(entries.map(([, slot, cell = '']) => [Number(slot), cell]));
    if (map.size < entries.length || map.has(Number.NaN))
      throw new PasteError(
        `The row “${row.join(' ')}” must list each slot once, as in {1->A, 2->B}.`,
      );
    return map;
  });
  const used = sort(new Set(maps.flatMap((map) => [...map.keys()])));
  // The slides count slots from 1, also in a row whose first slots are holes.
  const lowest = (max(used) ?? 0) <= LOG_GRID.slots ? Math.min(1, ...used) : (min(used) as number);
  const slots = [...new Set([lowest, ...used])];
  return { ...table, slots, rows: maps.map((map) => slots.map((slot) => map.get(slot) ?? '')) };
}

/** Returns the server that each name stands for, or null if the names have no numbers. */
function placeNames(names: Row): Address[] | null {
  const numbers = getNumbers(names).filter((number) => number !== null);
  const keys = numbers.length > 0 ? numbers.map(String) : names.map(toKey);
  const odd = names.find((name) => getKind(name)[0] !== getKind(names[0] as string)[0]);
  if (numbers.length > 0 && (numbers.length < names.length || odd))
    throw new PasteError(`The names ${formatList(names)} are not numbered in one way.`);
  if (names.length > 1 && names.every(isNumber) && !isCounting(names))
    throw new PasteError(
      `The numbers ${formatList(names)} could be servers or ballots. Name the servers S1, S2 and so on.`,
    );
  const twice = names.find((_, i) => keys.indexOf(keys[i] as string) < i);
  if (twice) throw new PasteError(`Two rows have the name “${twice}”.`);
  const first = Math.min(1, ...numbers);
  return numbers.length > 0 ? numbers.map((number) => number - first + 1) : null;
}

/** Rewrites a cell's ballot for a table whose servers are counted from 0. */
function shiftOwner(text: string): string {
  const cell = readCellText(text);
  if (typeof cell === 'string' || !cell?.ballot?.server) return text;
  const { round, server } = cell.ballot;
  return `${cell.label} ${round}.${server.prefix ? 'S' : ''}${server.number + 1}`;
}

function getOwner(text: string): number {
  const cell = readCellText(text);
  return (typeof cell !== 'string' && cell?.ballot?.server?.number) || 0;
}

/**
 * Refuses a row such as `red blue` that is one cell, if it stands between brackets like a list or
 * if its words are values elsewhere.
 */
function checkPhrases(rows: readonly Row[]): void {
  for (const [text = '', ...others] of rows.map(trimRow))
    if (
      others.length === 0 &&
      isPhrase(getValue(text) ?? '') &&
      !/["“]/.test(text) &&
      (isPhrase(openBrackets(text) ?? '') || hasWordElsewhere(text, rows.flat()))
    )
      throw refusePhrase(text);
}

/** Shortens the pieces of the pasted text that a message quotes. */
const shortenQuotes = (message: string): string =>
  message.replace(/(?<=“)[^“”]+/g, (quoted) => shortenText(quoted, LOG_GRID.textLength));

function readLog(pasted: string, target: PasteTarget): PastedLog {
  const { first, slotName } = getProtocol(target.protocol);
  const { title, rows: lines, isSpaced } = splitPastedRows(cleanLogText(pasted));
  const table = readPastedTable(lines);
  const { names, slots, rows, isTurned } = openRows(table);
  const hasHeading = isTurned || table.slots !== null;
  checkPhrases(rows);

  const named = names && placeNames(names);
  const isFromStart = target.server === 1 && target.column === 0;
  const isWhole =
    rows.length > 1 &&
    (named
      ? named.includes(1)
      : names !== null || hasHeading || (rows.length > 2 && (isFromStart || title !== null)));
  const servers = named ?? range(rows.length).map((i) => i + (isWhole ? 1 : target.server));
  if (title && named && !named.includes(1))
    throw new PasteError(
      `“${title}” could be a title or a server’s log. Delete it, or give it a name like the others.`,
    );

  // Slots keep their numbers if they can, but a table's slot 0 or 1 is the grid's first.
  const [lowest = first, highest = first] = [slots?.[0], slots?.at(-1)];
  const base = lowest <= 1 || highest - first >= LOG_GRID.slots ? lowest : first;
  const countsFromZero = getNumbers(names ?? []).includes(0);
  const cells = rows.flatMap((row, i) => {
    if (slots && trimRow(row).length > slots.length)
      throw new PasteError(`The row “${row.join(' ').trim()}” has more cells than the heading.`);
    const start = isWhole || names ? 0 : target.column;
    const columns = slots?.map((slot) => slot - base) ?? row.map((_, j) => start + j);
    // A row that has a name or numbers its slots is the server's whole log.
    return (names || slots ? [...new Set([...range(LOG_GRID.slots), ...columns])] : columns).map(
      (column) => {
        const text = row[columns.indexOf(column)] ?? '';
        const written = isHole(text) ? '' : countsFromZero ? shiftOwner(text) : text;
        return { server: servers[i] as Address, column, text: written };
      },
    );
  });
  const used = cells.filter(({ text }) => text !== '');
  // A table of three rows can be part of a cluster of five, which its ballots then name.
  const owner = max(used, ({ text }) => getOwner(text)) ?? 0;
  const needed = Math.max(
    isWhole ? (max(servers) ?? 0) : target.size,
    Math.min(owner, target.size),
    ...used.map(({ server }) => server),
  );
  const size = LOG_GRID.sizes.find((one) => one >= needed);
  if (!size || used.some(({ column }) => column >= LOG_GRID.slots))
    throw new PasteError(
      `The rows do not fit${isWhole ? '' : ' from this cell on'}. ${GRID_LIMITS}`,
    );
  for (const { server, column, text } of used) {
    const problem = parseCell({ text }, size);
    if (typeof problem === 'string')
      throw new PasteError(
        `${formatAddress(server)}, ${slotName} ${first + column} would be “${text}”. ${problem}`,
      );
  }

  const note = describePaste({
    ...{ isWhole, title, hasHeading, isTurned, names, servers, slotName },
    firstSlot: { pasted: base, own: first },
    isSplitAtSpaces: isSpaced && !slots && table.rows.some((row) => trimRow(row).length > 1),
    hasShiftedOwners: countsFromZero && owner > 0,
    newSize: size !== target.size || (isWhole && size > rows.length) ? size : null,
  });
  const inGrid = cells.filter(({ server, column }) => server <= size && column < LOG_GRID.slots);
  return { cells: inGrid, isWhole, size, note: shortenQuotes(note) };
}

/** Returns the cells that a pasted text fills, or sentences that say why it is refused. */
export function readPaste(text: string, target: PasteTarget): PastedLog | string {
  if (text.length > MAX_PASTE_LENGTH || text.split(/[\s,;|]+/).length > MAX_WORDS)
    return `The text is too long. ${GRID_LIMITS}`;
  try {
    return readLog(text, target);
  } catch (error) {
    if (error instanceof PasteError) return shortenQuotes(error.message);
    throw error;
  }
}
