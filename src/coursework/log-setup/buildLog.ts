/*
 * Turns the log that the user typed into the *Set up a log* grid into a prelude (scripted steps
 * that lead the servers to that log before the run starts). If it finds none, it returns a refusal
 * that says what kind of obstacle there is.
 */

import { range, sort } from 'd3-array';
import type { ClusterSettings } from '#engine/scenario/format/index';
import { LOG_GRID } from '#engine/scenario/format/limits';
import type { TypedCell, TypedLog } from '#engine/scenario/format/types';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import { withFirstTimeout } from './firstTimeout.ts';
import type { Cell, CellPlace, Column, WantedLog } from './log.ts';
import { findObjection, findUntoldDecision, isSettledBySolver } from './objections.ts';
import { type FoundPrelude, searchPrelude } from './searchPrelude.ts';
import { parseCell } from './spelling.ts';

/**
 * The reason why no run can be built for the log that the user typed into the grid, with the cell
 * to highlight.
 */
export interface Refusal extends CellPlace {
  /**
   * The kind of obstacle:
   * - `unreadable`: the cell's text cannot be parsed.
   * - `impossible`: no correct Paxos can reach the log.
   * - `unsupported`: Paxoscope's servers cannot reach it.
   * - `notFound`: the search failed, which proves nothing.
   */
  readonly kind: 'unreadable' | 'impossible' | 'unsupported' | 'notFound';
  readonly reason: string;
  readonly suggestion?: Suggestion;
}

/** A change to one cell of the typed log, after which a run is known to exist for the log. */
export interface Suggestion extends CellPlace {
  readonly cell: TypedCell;
  readonly description: string;
}

const MAX_PLANS = 200;
/**
 * Limits on the search for a suggested fix: the number of changes to try, and the number of plans
 * (sequences of ballots) to try for each.
 */
const SUGGESTION_LIMITS = { changes: 40, plans: 12 };

/**
 * Finds a prelude (scripted steps before the run starts) that gives the servers the log that the
 * user typed, or the reason why there is none. The generator yields often, so that the caller can
 * keep the page responsive.
 */
export function* buildLog(
  typed: TypedLog,
  base: ClusterSettings,
): Generator<void, FoundPrelude | Refusal> {
  const log = parseLog(typed);
  if ('reason' in log) return log;
  const proof = findProof(log);
  if (proof?.kind === 'impossible') return proof;
  const found = proof ? { missed: proof } : yield* searchPrelude(log, base, MAX_PLANS);
  if ('prelude' in found)
    return log.successor ? yield* withFirstTimeout(found, log.successor) : found;
  const refusal = proof ?? { ...found.missed, kind: 'notFound', reason: describeMiss(log) };
  const suggestion = yield* findSuggestion(log, base, refusal);
  return { ...refusal, ...(suggestion && { suggestion }) };
}

function parseLog({ rows, crashed, successor }: TypedLog): WantedLog | Refusal {
  const columns: (Cell | null)[][] = range(LOG_GRID.slots).map(() => []);
  for (const [i, row] of rows.entries())
    for (const [column, cells] of columns.entries()) {
      const cell = parseCell(row[column] ?? { text: '' }, rows.length);
      if (typeof cell === 'string')
        return { kind: 'unreadable', column, server: i + 1, reason: cell };
      cells.push(cell);
    }
  return { columns, crashed, successor: successor ?? null };
}

/**
 * Returns the refusal for the first slot whose cells are provably unreachable, or null if there is
 * no such slot.
 */
function findProof({ columns }: WantedLog): Refusal | null {
  for (const [column, cells] of columns.entries()) {
    const objection = findObjection(cells);
    if (!objection) continue;
    const reason = `Paxos cannot reach this. ${objection.reason}`;
    return { kind: 'impossible', column, server: objection.server, reason };
  }
  for (const [column, cells] of columns.entries()) {
    const objection = findUntoldDecision(cells);
    if (!objection) continue;
    const verdict = columns.every(isSettledBySolver)
      ? 'Paxos allows this log, but Paxoscope’s servers cannot reach it.'
      : 'Paxoscope’s servers cannot reach this log.';
    const reason = `${verdict} ${objection.reason}`;
    return { kind: 'unsupported', column, server: objection.server, reason };
  }
  return null;
}

const describeMiss = ({ columns }: WantedLog): string =>
  columns.every(isSettledBySolver)
    ? 'Paxos allows this log, but no run of Paxoscope’s servers was found for it. The closest run differs in this cell.'
    : 'No run was found for this log, and the closest differs in this cell. If you type every ballot, Paxoscope can tell whether Paxos allows the log.';

/**
 * Searches for a change to one cell that makes the log reachable. It tries the changes in the
 * refused cell's slot first, and smaller changes before larger ones.
 */
function* findSuggestion(
  log: WantedLog,
  base: ClusterSettings,
  refused: CellPlace,
): Generator<void, Suggestion | null> {
  const { first, slotName } = getProtocol(base.protocol);
  const changes = sort(
    log.columns.flatMap((cells, column) => listChanges(cells).map((one) => ({ ...one, column }))),
    ({ column }) => column !== refused.column,
    ({ size }) => size,
  );
  for (const { column, server, cell, action } of changes.slice(0, SUGGESTION_LIMITS.changes)) {
    const cells = (log.columns[column] as Column).with(server - 1, cell);
    const changed = { ...log, columns: log.columns.with(column, cells) };
    yield;
    if (findProof(changed)) continue;
    if ('missed' in (yield* searchPrelude(changed, base, SUGGESTION_LIMITS.plans))) continue;
    const name = `${formatAddress(server)}, ${slotName} ${first + column}`;
    const description = `The log builds if you ${action} ${name}.`;
    return { column, server, description, cell: toTypedCell(cell) };
  }
  return null;
}

interface Change {
  readonly server: number;
  readonly cell: Cell | null;
  /**
   * The start of an instruction to the user, such as "empty the cell at". The cell's name completes
   * it.
   */
  readonly action: string;
  /** How drastic the change is. A smaller change keeps more of what the user typed. */
  readonly size: number;
}

function listChanges(cells: Column): readonly Change[] {
  const held = cells.filter((cell) => cell !== null);
  const labels = [...new Set(held.map(({ label }) => label))];
  return cells.flatMap((cell, i): Change[] => {
    const server = i + 1;
    if (!cell)
      return labels.flatMap((label) =>
        [false, true].map((isDecided) => ({
          server,
          cell: { label, ballot: null, isDecided },
          action: `add ${label} as ${isDecided ? 'decided' : 'accepted'} at`,
          size: 3,
        })),
      );
    const { isDecided, ballot } = cell;
    const tick = `${isDecided ? 'untick' : 'tick'} “decided” at`;
    const withoutBallot = { ...cell, ballot: null };
    return [
      { server, cell: { ...cell, isDecided: !isDecided }, action: tick, size: Number(isDecided) },
      ...(ballot ? [{ server, cell: withoutBallot, action: 'remove the ballot at', size: 2 }] : []),
      { server, cell: null, action: 'empty the cell at', size: 4 },
    ];
  });
}

function toTypedCell(cell: Cell | null): TypedCell {
  if (!cell) return { text: '' };
  const text = cell.ballot ? `${cell.label} ${formatBallot(cell.ballot)}` : cell.label;
  return { text, decided: cell.isDecided };
}
