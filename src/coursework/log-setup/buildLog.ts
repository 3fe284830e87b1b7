/*
 * Turns the log that the user typed into the *Set up a log* grid into a prelude (scripted steps
 * that lead the servers to that log before the run starts). If it finds none, it returns a refusal
 * that says what kind of obstacle there is.
 */

import { range } from 'd3-array';
import type { ClusterSettings } from '#engine/scenario/format/index';
import { LOG_GRID } from '#engine/scenario/format/limits';
import type { TypedCell, TypedLog } from '#engine/scenario/format/types';
import { getProtocol } from '#protocols/registry/protocols';
import { formatWrittenBallot, type WrittenBallot } from '../tables/ballots.ts';
import { hasOwners, listBallotChoices } from './chooseBallots.ts';
import { withFirstTimeout } from './firstTimeout.ts';
import { type CellPlace, listBallots, type WantedLog } from './log.ts';
import {
  findFillingLabel,
  findUntoldDecision,
  isSettledBySolver,
  listEmptyRows,
  listObjections,
} from './objections.ts';
import { type FoundPrelude, searchPrelude } from './searchPrelude.ts';
import { parseCell, type WrittenCell } from './spelling.ts';
import {
  type Change,
  listCellChanges,
  listRowFillings,
  toTypedCell,
  withChange,
} from './suggestions.ts';

type WrittenLog = WantedLog<WrittenBallot>;

export interface BuiltLog extends FoundPrelude {
  /** A sentence that says which ballots replace the typed ones, if those could not be used. */
  readonly ballotNote?: string;
}

/**
 * The reason why no run can be built for the log that the user typed into the grid, with the cell
 * to highlight.
 */
export interface Refusal extends CellPlace {
  /**
   * The kind of obstacle:
   * - `unreadable`: the cell's text cannot be parsed.
   * - `impossible`: no correct Paxos can reach the log.
   * - `emptyRows`: Paxos can reach the log only with entries in the rows that are empty.
   * - `unsupported`: Paxoscope's servers cannot reach it.
   * - `notFound`: the search failed, which proves nothing.
   */
  readonly kind: 'unreadable' | 'impossible' | 'emptyRows' | 'unsupported' | 'notFound';
  readonly reason: string;
  readonly suggestion?: Suggestion;
}

/** A change to the typed log that removes the obstacle. */
export interface Suggestion {
  readonly cells: readonly (CellPlace & { readonly cell: TypedCell })[];
  readonly description: string;
}

/**
 * The number of plans (sequences of ballots) to try for the typed log, and for each of its
 * variations, which have other owners for the ballots or a changed cell.
 */
const MAX_PLANS = { typed: 110, variation: 8 };
const MAX_CHANGES = 40;

/**
 * Finds a prelude (scripted steps before the run starts) that gives the servers the log that the
 * user typed, or the reason why there is none. The generator yields often, so that the caller can
 * keep the page responsive.
 */
export function* buildLog(
  typed: TypedLog,
  base: ClusterSettings,
): Generator<void, BuiltLog | Refusal> {
  const log = parseLog(typed);
  if ('reason' in log) return log;
  const { first, slotName } = getProtocol(base.protocol);
  const nameSlot = (column: number): string => `${slotName} ${first + column}`;
  const objections = listObjections(log);
  const fillings = objections.flatMap(({ column }) => {
    const label = findFillingLabel(log, column);
    return label === null ? [] : { column, label };
  });
  const proof = objections.find(({ column }) => !fillings.some((one) => one.column === column));
  if (proof)
    return { ...proof, kind: 'impossible', reason: `Paxos cannot reach this. ${proof.reason}` };

  const [objection] = objections;
  if (objection) {
    const changes = listRowFillings(listEmptyRows(log), fillings, nameSlot);
    const possible = changes.filter((one) => listObjections(withChange(log, one)).length === 0);
    const suggestion =
      (yield* findSuggestion(log, base, possible)) ??
      (possible[0] && toSuggestion(possible[0], 'To go on, you can'));
    const reason = `Empty rows count as servers that hold nothing. ${objection.reason}`;
    return { ...objection, kind: 'emptyRows', reason, ...(suggestion && { suggestion }) };
  }

  const found = yield* findRun(log, base, MAX_PLANS.typed);
  if ('prelude' in found)
    return log.successor ? { ...found, ...(yield* withFirstTimeout(found, log.successor)) } : found;
  const changes = listCellChanges(log, found.column, nameSlot).slice(0, MAX_CHANGES);
  const suggestion = yield* findSuggestion(log, base, changes);
  return { ...found, ...(suggestion && { suggestion }) };
}

function parseLog({ rows, crashed, successor }: TypedLog): WrittenLog | Refusal {
  const columns: (WrittenCell | null)[][] = range(LOG_GRID.slots).map(() => []);
  const log = { columns, crashed, successor: successor ?? null };
  for (const [i, row] of rows.entries())
    for (const [column, cells] of columns.entries()) {
      const refusal = { kind: 'unreadable', column, server: i + 1 } as const;
      const cell = parseCell(row[column] ?? { text: '' }, rows.length);
      if (typeof cell === 'string') return { ...refusal, reason: cell };
      const [other] = listBallots(log);
      if (other && cell?.ballot && !other.server !== !cell.ballot.server) {
        const both = `${formatWrittenBallot(other)} and ${formatWrittenBallot(cell.ballot)}`;
        const reason = `The ballots ${both} cannot be compared. Give every ballot an owner, or none.`;
        return { ...refusal, reason };
      }
      cells.push(cell);
    }
  return log;
}

/** Searches for a run that leads to a log to which Paxos has no known objection. */
function* findRun(
  log: WrittenLog,
  base: ClusterSettings,
  maxPlans: number,
): Generator<void, BuiltLog | Refusal> {
  const isAllowed = log.columns.every(isSettledBySolver);
  let missed: CellPlace | null = null;
  let untold: CellPlace | null = null;
  for (const choice of listBallotChoices(log)) {
    const objection = findUntoldDecision(choice.log);
    if (objection && hasOwners(log)) {
      const verdict = isAllowed
        ? 'Paxos allows this log, but Paxoscope’s servers cannot reach it.'
        : 'Paxoscope’s servers cannot reach this log.';
      return { ...objection, kind: 'unsupported', reason: `${verdict} ${objection.reason}` };
    }
    untold ??= objection;
    if (objection) continue;
    const plans: number = missed ? MAX_PLANS.variation : maxPlans;
    const found = yield* searchPrelude(choice.log, base, plans);
    if ('prelude' in found) return { ...found, ...(choice.note && { ballotNote: choice.note }) };
    missed ??= found.missed;
  }
  const reason = isAllowed
    ? 'Paxos allows this log, but no run of Paxoscope’s servers was found for it. The closest run differs in this cell.'
    : 'No run was found for this log, and the closest differs in this cell. If you type every ballot, Paxoscope can tell whether Paxos allows the log.';
  return { ...((missed ?? untold) as CellPlace), kind: 'notFound', reason };
}

/** Returns the first of the changes after which the log builds. */
function* findSuggestion(
  log: WrittenLog,
  base: ClusterSettings,
  changes: readonly Change[],
): Generator<void, Suggestion | null> {
  for (const change of changes) {
    const changed = withChange(log, change);
    yield;
    if (listObjections(changed).length > 0) continue;
    if ('prelude' in (yield* findRun(changed, base, MAX_PLANS.variation)))
      return toSuggestion(change, 'The log builds if you');
  }
  return null;
}

const toSuggestion = ({ cells, action }: Change, start: string): Suggestion => ({
  cells: cells.map(({ cell, ...place }) => ({ ...place, cell: toTypedCell(cell) })),
  description: `${start} ${action}.`,
});
