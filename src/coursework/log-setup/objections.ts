/*
 * Checks the cells that the user typed for one slot in *Set up a log*. It looks for a proof that no
 * correct Paxos can reach them, or that Paxoscope's servers cannot.
 */

import {
  type Ballot,
  compareBallots,
  formatBallot,
  isSameBallot,
  maxBallot,
  nextBallot,
} from '#protocols/shared/ballot';
import { majoritySize } from '#protocols/shared/quorum';
import { solve } from '../practice/solver.ts';
import type { Cell, Column } from './log.ts';

/**
 * The reason why the cells typed for a slot cannot be reached, and the server whose cell to
 * highlight.
 */
export interface Objection {
  readonly server: number;
  readonly reason: string;
}

type Entry = Cell & { readonly server: number };

const listEntries = (column: Column): Entry[] =>
  column.flatMap((cell, i) => (cell ? { ...cell, server: i + 1 } : []));

/**
 * Whether `findObjection` gives a definite answer for this slot's cells, so that Paxos can reach
 * them if it finds no objection.
 */
export function isSettledBySolver(column: Column): boolean {
  const entries = listEntries(column);
  const hasOneValue = new Set(entries.map(({ label }) => label)).size <= 1;
  const isLeftOpen = entries.every(({ ballot }) => !ballot);
  return (hasOneValue && isLeftOpen) || entries.every((one) => one.ballot || one.isDecided);
}

/**
 * Returns the reason why no correct Paxos can reach this slot's cells, or null if no reason is
 * known.
 */
export function findObjection(column: Column): Objection | null {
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
    const twin = rivals.find((one) => ballot && isSameBallot(one.ballot, ballot));
    if (twin)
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
    const voters = entries.filter((one) => ballot && isSameBallot(one.ballot, ballot));
    const later = entries.find(
      (one) => one.label !== label && compareBallots(one.ballot, ballot) > 0,
    );
    if (voters.length >= majority && later)
      return {
        server: later.server,
        reason: `${label} was chosen in ballot ${formatBallot(ballot)}, so every later ballot must carry ${label}.`,
      };
  }
  return entries.every((one) => one.ballot || one.isDecided) ? askSolver(column, entries) : null;
}

/**
 * Returns the reason why Paxoscope's servers cannot reach a slot's cells although Paxos allows
 * them, or null. With these servers, the first to decide is always a ballot's owner. So some server
 * that is marked as decided must own a ballot in which a majority can have voted, and that is
 * higher than any ballot with another value.
 */
export function findUntoldDecision(column: Column): Objection | null {
  const entries = listEntries(column);
  const knowers = entries.filter(({ isDecided }) => isDecided);
  const [first] = knowers;
  if (!first) return null;
  const holders = entries.filter(({ label }) => label === first.label);
  const rival = entries.reduce<Ballot | null>(
    (highest, { label, ballot }) => (label === first.label ? highest : maxBallot(highest, ballot)),
    null,
  );
  const couldDecide = ({ server }: Entry): boolean =>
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
function askSolver(column: Column, entries: readonly Entry[]): Objection | null {
  const toNumber = ({ round, server }: Ballot): number => (round - 1) * column.length + server;
  const last =
    2 * column.length +
    Math.max(0, ...entries.map(({ ballot }) => (ballot ? toNumber(ballot) : 0)));
  const numberOf = ({ ballot }: Cell): number => (ballot ? toNumber(ballot) : last);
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
