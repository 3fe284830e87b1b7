/* A plan is a list of ballots in ascending order. These functions list plans, and say what each ballot should do. */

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
  /** The value to propose for one of the cells' labels. */
  toValue(label: string): Value;
}

/** One ballot of a plan. */
export interface Turn {
  readonly ballot: Ballot;
  /** The ballots that come after it. */
  readonly later: readonly Ballot[];
  /** Whether the ballot also does the work that a later ballot could do. */
  readonly isEager: boolean;
}

export const getDecidedLabel = ({ cells }: Goal): string | undefined =>
  cells.find((cell) => cell?.isDecided)?.label;

/** The value that the cells show with this ballot, if any does. */
export const getLabelAt = ({ cells }: Goal, ballot: Ballot): string | undefined =>
  cells.find((cell) => cell?.ballot && isSameBallot(cell.ballot, ballot))?.label;

/**
 * The accepted values without a ballot that some server still lacks. The decided value and the
 * values that many servers hold come last, because no other value could follow them.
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

/** The value that a ballot should propose in a slot, if its promises leave it the choice. */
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

/** The smallest majorities. Those that include the ballot's owner come first, or alone if `needsOwner`. */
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
export const listBallots = (goals: readonly Goal[]): readonly Ballot[] =>
  goals
    .flatMap(({ cells }) => cells.flatMap((cell) => cell?.ballot ?? []))
    .sort(compareBallots)
    .filter((ballot, i, all) => !isSameBallot(ballot, all[i - 1] ?? null));

/** Every plan that adds `count` ballots to the given ones. An added ballot is its owner's lowest in that place. */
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
