/*
 * Checks each slot of the log that the user typed into *Set up a log*. It looks for a proof that no
 * correct Paxos can reach its cells, or that Paxoscope's servers cannot.
 */

import { range } from 'd3-array';
import { type Ballot, compareBallots, maxBallot, nextBallot } from '#protocols/shared/ballot';
import { majoritySize } from '#protocols/shared/quorum';
import type { Address } from '#simulator/address';
import { solve } from '../practice/solver.ts';
import type { BallotFormat } from '../practice/table.ts';
import { formatWrittenBallot, numberBallots, type WrittenBallot } from '../tables/ballots.ts';
import { hasOwners } from './chooseBallots.ts';
import {
  type Cell,
  type CellPlace,
  type Column,
  listBallots,
  mapBallots,
  type WantedLog,
} from './log.ts';

/** The reason why the cells typed for a slot cannot be reached, and the cell to highlight. */
export interface Objection extends CellPlace {
  readonly reason: string;
}

type SlotObjection = Omit<Objection, 'column'>;
type Entry<B> = Cell<B> & { readonly server: number };

const listEntries = <B>(column: Column<B>): Entry<B>[] =>
  column.flatMap((cell, i) => (cell ? { ...cell, server: i + 1 } : []));

/** Returns a ballot that is higher than all of the slot's, with room for others in between. */
const getFinalBallot = (column: Column<number>): number =>
  2 * column.length + Math.max(0, ...column.map((cell) => cell?.ballot ?? 0));

/**
 * Numbers a log's ballots as *Practice* does. A proof is thereby about the typed ballots, whichever
 * ballots a run would use in their place.
 */
function toNumberedLog(
  log: WantedLog<WrittenBallot>,
): WantedLog<number> & { formatBallot: BallotFormat } {
  const ballots = listBallots(log);
  const { toNumber } = numberBallots(ballots, log.columns[0]?.length ?? 0);
  function formatBallot(number: number): string {
    const ballot = ballots.find((one) => toNumber(one) === number) as WrittenBallot;
    return hasOwners(log)
      ? `${ballot.round}.S${ballot.server?.number}`
      : formatWrittenBallot(ballot);
  }
  return { ...mapBallots(log, toNumber), formatBallot };
}

/** Returns an objection for each slot whose cells no correct Paxos can reach. */
export function listObjections(log: WantedLog<WrittenBallot>): Objection[] {
  const { columns, formatBallot } = toNumberedLog(log);
  return columns.flatMap((cells, column) => {
    const objection = findObjection(cells, formatBallot);
    return objection ? { ...objection, column } : [];
  });
}

/** Returns the servers that hold nothing in any slot. */
export const listEmptyRows = <B>({ columns }: WantedLog<B>): Address[] =>
  range(1, (columns[0]?.length ?? 0) + 1).filter((server) =>
    columns.every((cells) => !cells[server - 1]),
  );

/**
 * Returns a value with which the empty rows remove every objection to a slot, or null if no entries
 * there would. It is enough to try votes in a final ballot, because those can hide any earlier ones.
 */
export function findFillingLabel(log: WantedLog<WrittenBallot>, column: number): string | null {
  const cells = toNumberedLog(log).columns[column] as Column<number>;
  const emptyRows = listEmptyRows(log);
  const ballot = getFinalBallot(cells);
  const isPossibleWith = (label: string): boolean => {
    const filled = cells.map((cell, i) =>
      emptyRows.includes(i + 1) ? { label, ballot, isDecided: false } : cell,
    );
    return findObjection(filled, String) === null;
  };
  return listEntries(cells).find(({ label }) => isPossibleWith(label))?.label ?? null;
}

/**
 * Whether `listObjections` gives a definite answer for this slot's cells, so that Paxos can reach
 * them if it finds no objection.
 */
export function isSettledBySolver<B>(column: Column<B>): boolean {
  const entries = listEntries(column);
  const hasOneValue = new Set(entries.map(({ label }) => label)).size <= 1;
  const isLeftOpen = entries.every(({ ballot }) => !ballot);
  return (hasOneValue && isLeftOpen) || entries.every((one) => one.ballot || one.isDecided);
}

/**
 * Returns the reason why no correct Paxos can reach this slot's cells, or null if no reason is
 * known.
 */
function findObjection(column: Column<number>, formatBallot: BallotFormat): SlotObjection | null {
  const entries = listEntries(column);
  const majority = majoritySize(column.length);
  const decided = entries.find(({ isDecided }) => isDecided);
  for (const { server, label, ballot, isDecided } of entries) {
    const rivals = entries.filter((other) => other.server < server && other.label !== label);
    const other = rivals.find((one) => one.isDecided);
    if (isDecided && other)
      return {
        server,
        reason: `S${other.server} has decided ${other.label}, and two servers never decide different values.`,
      };
    const twin = rivals.find((one) => ballot && one.ballot === ballot);
    if (twin && ballot)
      return {
        server,
        reason: `Ballot ${formatBallot(ballot)} carries ${twin.label} at S${twin.server}, and one ballot never proposes two values here.`,
      };
  }
  if (decided) {
    const count = entries.filter(({ label }) => label === decided.label).length;
    if (count < majority)
      return {
        server: decided.server,
        reason: `Only a chosen value is decided, so at least ${majority} servers must have accepted ${decided.label}.`,
      };
  }
  const labels = [...new Set(entries.map(({ label }) => label))];
  const extra = entries.find(({ label }) => label === labels[column.length - majority + 1]);
  if (extra)
    return {
      server: extra.server,
      reason: `A ballot proposes a new value only if a majority has accepted nothing, so ${column.length} servers hold at most ${column.length - majority + 1} different values.`,
    };
  for (const { ballot, label } of entries) {
    const voters = entries.filter((one) => ballot && one.ballot === ballot);
    const later = entries.find((one) => one.label !== label && (one.ballot ?? 0) > (ballot ?? 0));
    if (ballot && voters.length >= majority && later)
      return {
        server: later.server,
        reason: `${label} was chosen in ballot ${formatBallot(ballot)}, so every later ballot must carry ${label}.`,
      };
  }
  return entries.every((one) => one.ballot || one.isDecided)
    ? askSolver(column, entries, formatBallot)
    : null;
}

/** Returns an objection to the first slot that Paxos allows but Paxoscope's servers cannot reach. */
export function findUntoldDecision({ columns }: WantedLog): Objection | null {
  for (const [column, cells] of columns.entries()) {
    const objection = findUntoldInSlot(cells);
    if (objection) return { ...objection, column };
  }
  return null;
}

/**
 * Returns the reason why Paxoscope's servers cannot reach a slot's cells although Paxos allows
 * them, or null. With these servers, the first to decide is always a ballot's owner. So some server
 * that is marked as decided must own a ballot in which a majority can have voted, and that is
 * higher than any ballot with another value.
 */
function findUntoldInSlot(column: Column): SlotObjection | null {
  const entries = listEntries(column);
  const knowers = entries.filter(({ isDecided }) => isDecided);
  const [first] = knowers;
  if (!first) return null;
  const holders = entries.filter(({ label }) => label === first.label);
  const rival = entries.reduce<Ballot | null>(
    (highest, { label, ballot }) => (label === first.label ? highest : maxBallot(highest, ballot)),
    null,
  );
  const couldDecide = ({ server }: Entry<Ballot>): boolean =>
    holders.filter(
      ({ ballot }) => !ballot || compareBallots(ballot, nextBallot(server, rival)) >= 0,
    ).length >= majoritySize(column.length);
  return knowers.some(couldDecide)
    ? null
    : {
        server: first.server,
        reason: `Here the server that proposed ${first.label} is always the first to mark it as decided.`,
      };
}

/**
 * Asks the solver for practice problems whether these votes can occur, and returns an objection if
 * not. A decided cell without a ballot counts as a vote in a final, highest ballot, which does not
 * affect the answer.
 */
function askSolver(
  column: Column<number>,
  entries: readonly Entry<number>[],
  formatBallot: BallotFormat,
): SlotObjection | null {
  const last = getFinalBallot(column);
  const numberOf = ({ ballot }: Cell<number>): number => ballot ?? last;
  const { impossibleBallot, chosenIn } = solve(
    column.map((cell) => cell && { ballot: numberOf(cell), value: cell.label }),
  );
  const culprit = entries.find((one) => numberOf(one) === impossibleBallot);
  if (culprit?.ballot)
    return {
      server: culprit.server,
      reason: `Every majority would have reported another value to ballot ${formatBallot(culprit.ballot)}, so that ballot cannot propose ${culprit.label}.`,
    };
  const decided = entries.find(({ isDecided }) => isDecided);
  return decided && (culprit || chosenIn === 'none')
    ? {
        server: decided.server,
        reason: `With these ballots, no majority can have accepted ${decided.label} in one ballot.`,
      }
    : null;
}
