import { range } from 'd3-array';
import { majoritySize } from '#protocols/shared/quorum';
import { getValues, getVotes, type TableVote, type VoteTable } from './table.ts';

// Short proofs that a table cannot occur. Each can be checked by hand, and none uses the solver.

export interface CastVote extends TableVote {
  readonly acceptor: number;
}

/** Why a ballot cannot propose a value. */
export interface Obstacle extends TableVote {
  /** The latest earlier ballot that can carry the value; 0 if none can. */
  readonly latest: number;
  /** Votes between that ballot and this one, each its acceptor's highest. Every majority has one. */
  readonly higher: readonly CastVote[];
}

/** One place for a hidden vote, and the ballot that it makes impossible. */
export interface Attempt {
  readonly hidden: CastVote;
  readonly obstacle: Obstacle;
  /** Whether the obstructed ballot can only get its own value from the hidden vote's ballot. */
  readonly isContested: boolean;
}

export interface Conflict {
  /** The vote whose value must come from a hidden vote. */
  readonly needy: TableVote;
  /** One such vote lies below this ballot, which is the needy one or an earlier one. */
  readonly before: number;
  /** Every place for it, the latest first. */
  readonly attempts: readonly Attempt[];
}

/** Why no history matches a table up to `ballot`, which shows `values`. */
export type Reason = { readonly ballot: number; readonly values: readonly string[] } & (
  | { readonly kind: 'two-values' }
  | { readonly kind: 'no-earlier-ballot' | 'outranked'; readonly obstacle: Obstacle }
  | ({ readonly kind: 'conflict' } & Conflict)
  | { readonly kind: 'searched' }
);

/** A longer list of cases is a search, not a reason. */
const MAX_ATTEMPTS = 8;

/** The votes that are known to have been cast, by ascending ballot. */
interface Known {
  readonly size: number;
  readonly votes: readonly CastVote[];
}

function getKnown(table: VoteTable, ...hidden: CastVote[]): Known {
  const shown = table.flatMap((vote, acceptor) => (vote ? { ...vote, acceptor } : []));
  return { size: table.length, votes: [...shown, ...hidden].sort((a, b) => a.ballot - b.ballot) };
}

const getReports = ({ size, votes }: Known, ballot: number): (CastVote | undefined)[] =>
  range(size).map((i) => votes.filter((it) => it.acceptor === i && it.ballot < ballot).at(-1));

/** Every majority reports a vote at least this high to `ballot`. 0 if one may report none. */
const getFloor = (known: Known, ballot: number): number =>
  getReports(known, ballot)
    .map((vote) => vote?.ballot ?? 0)
    .sort((a, b) => a - b)[majoritySize(known.size) - 1] ?? 0;

/** The ballots below `ballot` that show the value, or show none and might propose it. Ascending. */
function getCarriers(known: Known, { ballot, value }: TableVote): number[] {
  const carriers: number[] = [];
  let floor = 0;
  for (let earlier = 1; earlier < ballot; earlier++) {
    const shown = known.votes.filter((it) => it.ballot === earlier);
    if (shown.length > 0) floor = getFloor(known, earlier + 1);
    const canCarry =
      shown.length > 0 ? shown.some((it) => it.value === value) : (carriers.at(-1) ?? 0) >= floor;
    if (canCarry) carriers.push(earlier);
  }
  return carriers;
}

/** The carriers whose vote can be the highest that a majority reports. Null if it may report none. */
function getSources(known: Known, vote: TableVote): number[] | null {
  const floor = getFloor(known, vote.ballot);
  return floor === 0 ? null : getCarriers(known, vote).filter((it) => it >= floor);
}

function findObstacle(known: Known, { ballot, value }: TableVote): Obstacle | null {
  const latest = getCarriers(known, { ballot, value }).at(-1) ?? 0;
  if (latest >= getFloor(known, ballot)) return null;
  const higher = getReports(known, ballot).flatMap((it) => (it && it.ballot > latest ? it : []));
  return { ballot, value, latest, higher };
}

/**
 * Where the value of `needy` can hide below `before`; empty unless it has to. Following the value
 * back from report to report leads to such a vote, at an acceptor that has not yet voted again.
 */
function getHidingPlaces(table: VoteTable, needy: TableVote, before: number): CastVote[] {
  const known = getKnown(table);
  const { value } = needy;
  const floor = getFloor(known, before);
  const isShown = known.votes.some(
    (it) => it.value === value && it.ballot >= floor && it.ballot < needy.ballot,
  );
  if (isShown) return [];
  const holders = known.votes.filter((it) => it.ballot >= before);
  return (getSources(known, { ballot: before, value }) ?? [])
    .reverse()
    .flatMap((ballot) => holders.map(({ acceptor }) => ({ ballot, value, acceptor })));
}

function findConflict(table: VoteTable, ballot: number): Conflict | null {
  const votes = getVotes(table).filter((vote) => vote.ballot <= ballot);
  const tryHiding = (hidden: CastVote): Attempt | [] => {
    const [obstacle] = votes
      .filter((vote) => vote.value !== hidden.value)
      .flatMap((vote) => findObstacle(getKnown(table, hidden), vote) ?? []);
    if (!obstacle) return [];
    const isContested = getSources(getKnown(table), obstacle)?.join() === `${hidden.ballot}`;
    return { hidden, obstacle, isContested };
  };
  const latestFirst = [...votes].reverse();
  for (const needy of latestFirst)
    for (const { ballot: shown } of latestFirst.filter((it) => it.ballot <= needy.ballot)) {
      const before = Math.min(shown + 1, needy.ballot);
      const places = getHidingPlaces(table, needy, before);
      if (places.length === 0 || places.length > MAX_ATTEMPTS) continue;
      const attempts = places.flatMap(tryHiding);
      if (attempts.length === places.length) return { needy, before, attempts };
    }
  return null;
}

/** The simplest reason why a ballot of the table is impossible. Only "searched" proves nothing. */
export function findReason(table: VoteTable, ballot: number): Reason {
  const values = getValues(getVotes(table).filter((vote) => vote.ballot === ballot));
  if (values.length > 1) return { kind: 'two-values', ballot, values };
  const obstacle = findObstacle(getKnown(table), { ballot, value: values.join() });
  if (obstacle)
    return { kind: obstacle.latest ? 'outranked' : 'no-earlier-ballot', ballot, values, obstacle };
  const conflict = findConflict(table, ballot);
  return conflict
    ? { kind: 'conflict', ballot, values, ...conflict }
    : { kind: 'searched', ballot, values };
}
