/*
 * Lists the plans to try when building the log that the user typed into *Set up a log*, and decides
 * what each ballot of a plan should do. A plan is a list of ballots to play, in ascending order.
 */

import { sort } from 'd3-array';
import { type Ballot, compareBallots, isSameBallot, nextBallot } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import { getMajorities } from '../practice/table.ts';
import type { Driver } from './driver.ts';
import { type Cell, type Column, matchesCell } from './log.ts';

/** The cells that one slot is to have. */
export interface Goal {
  readonly slot: number;
  readonly cells: Column;
  /** Returns the value to propose for a cell's label, such as `a=1`. */
  toValue(label: string): Value;
}

/**
 * One ballot of a plan, which is the sequence of ballots that is played to build the wanted log.
 */
export interface Turn {
  readonly ballot: Ballot;
  /** The ballots that come after this one in the plan. */
  readonly later: readonly Ballot[];
  /**
   * Whether this ballot also produces those of the wanted votes and decisions that a later ballot
   * of the plan could produce instead.
   */
  readonly isEager: boolean;
  /**
   * Whether the owner misses its own vote, unless its cell shows that vote or it is to decide. A
   * later ballot can then propose another value.
   */
  readonly ownerAbstains?: boolean;
}

export const getDecidedLabel = ({ cells }: Goal): string | undefined =>
  cells.find((cell) => cell?.isDecided)?.label;

/**
 * Returns the value that the slot's wanted cells show with this ballot, if any cell has the ballot.
 */
export const getLabelAt = ({ cells }: Goal, ballot: Ballot): string | undefined =>
  cells.find((cell) => cell?.ballot && isSameBallot(cell.ballot, ballot))?.label;

/**
 * Returns the values that some server has yet to accept, and for which the user gave no ballot. The
 * decided value and the values that many servers hold come last, because no other value could be
 * proposed after them.
 */
export function listUnplacedLabels(driver: Driver, goal: Goal): readonly string[] {
  const { cells, slot } = goal;
  const getRank = (label: string): number =>
    label === getDecidedLabel(goal)
      ? cells.length + 1
      : cells.filter((cell) => cell?.label === label).length;
  const labels = cells.flatMap((cell, i) =>
    cell && !cell.ballot && !cell.isDecided && !matchesCell(driver.getCell(i + 1, slot), cell)
      ? cell.label
      : [],
  );
  return [...new Set(labels)].sort((a, b) => getRank(a) - getRank(b));
}

/**
 * Returns the value that a ballot should propose in a slot, if its promises leave it free to
 * choose.
 */
export function pickLabel(driver: Driver, goal: Goal, ballot: Ballot): string | undefined {
  const [next] = goal.cells
    .flatMap((cell) => (cell && compareBallots(cell.ballot, ballot) >= 0 ? cell : []))
    .sort((a, b) => compareBallots(a.ballot, b.ballot));
  // The owner may have to vote for its proposal, and that vote then binds the later ballots.
  const own = goal.cells[ballot.server - 1];
  const likely = hidesVote(own, ballot) ? own : next;
  return (
    getLabelAt(goal, ballot) ??
    listUnplacedLabels(driver, goal)[0] ??
    likely?.label ??
    getDecidedLabel(goal)
  );
}

/** Whether the cell shows a vote for this value in this ballot. */
export const showsVote = (cell: Cell | null | undefined, ballot: Ballot, label: string): boolean =>
  cell?.label === label && (cell.ballot ? isSameBallot(cell.ballot, ballot) : !cell.isDecided);

/** Whether a vote in this ballot would not show in the cell, because a later vote or a decision replaces it. */
export const hidesVote = (cell: Cell | null | undefined, ballot: Ballot): boolean =>
  cell?.ballot ? compareBallots(cell.ballot, ballot) > 0 : cell?.isDecided === true;

/**
 * Lists the smallest majorities, starting with those that include the ballot's owner. If
 * `needsOwner` is true, only those are listed.
 */
export function listQuorums(
  { servers }: Driver,
  owner: Address,
  needsOwner: boolean,
): readonly (readonly Address[])[] {
  const all = getMajorities(servers.length).map((one) => one.map((index) => index + 1));
  const own = all.filter((one) => one.includes(owner));
  return needsOwner ? own : [...own, ...all.filter((one) => !own.includes(one))];
}

/** The ballots that the cells name, in ascending order. */
export const listGivenBallots = (goals: readonly Goal[]): readonly Ballot[] =>
  goals
    .flatMap(({ cells }) => cells.flatMap((cell) => cell?.ballot ?? []))
    .sort(compareBallots)
    .filter((ballot, i, all) => !isSameBallot(ballot, all[i - 1] ?? null));

/**
 * Gives a ballot to each accepted cell that has none, slot by slot. Where values are rivals, each
 * holder gets a ballot of its own. One holder of each value comes first, while a majority still
 * holds nothing, and the others then adopt their values. Returns null if no such cell has a rival.
 */
export function withOwnBallots(goals: readonly Goal[]): readonly Goal[] | null {
  const isOpen = (cell: Cell | null): boolean => cell !== null && !cell.ballot && !cell.isDecided;
  const hasRivals = ({ cells }: Goal): boolean =>
    new Set(cells.flatMap((cell) => cell?.label ?? [])).size > 1;
  if (!goals.some((goal) => hasRivals(goal) && goal.cells.some(isOpen))) return null;
  let last = listGivenBallots(goals).at(-1) ?? null;
  return goals.map((goal) => {
    const labels = goal.cells.map((cell) => cell?.label);
    const open = sort(
      goal.cells.flatMap((cell, i) => (isOpen(cell) ? i : [])),
      (i) => labels.indexOf(labels[i]) < i,
      (i) => labels.indexOf(labels[i]),
    );
    const cells = open.reduce((all, i) => {
      if (i === open[0] || hasRivals(goal)) last = nextBallot(i + 1, last);
      return all.with(i, { ...(all[i] as Cell), ballot: last });
    }, goal.cells);
    return { ...goal, cells };
  });
}

/**
 * Yields every plan (an ascending list of ballots to play) that adds `count` ballots to the given
 * ones. An added ballot is the lowest that its owner can use at that position.
 */
export function* listPlans(
  given: readonly Ballot[],
  count: number,
  owners: readonly Address[],
  before: readonly Ballot[] = [],
): Generator<readonly Ballot[]> {
  const [next, ...rest] = given;
  if (count === 0) return yield [...before, ...given];
  for (const owner of owners) {
    const ballot = nextBallot(owner, before.at(-1) ?? null);
    if (!next || compareBallots(ballot, next) < 0)
      yield* listPlans(given, count - 1, owners, [...before, ballot]);
  }
  if (next) yield* listPlans(rest, count, owners, [...before, next]);
}
