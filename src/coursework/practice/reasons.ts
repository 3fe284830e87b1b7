import { range } from 'd3-array';
import { majoritySize } from '#protocols/shared/quorum';
import { getValues, getVotes, type TableVote, type VoteTable } from './table.ts';

// Short proofs that a table cannot occur. Each can be checked by hand, and none uses the solver.

export interface CastVote extends TableVote {
  readonly acceptor: number;
}

/**
 * The evidence that a ballot cannot propose a value: every majority would report a higher vote for
 * another value.
 */
export interface Obstacle extends TableVote {
  /** The latest earlier ballot that can carry the value; 0 if none can. */
  readonly latest: number;
  /**
   * The votes cast between ballot `latest` and this ballot, each of them its acceptor's highest.
   * Every majority includes one of them.
   */
  readonly higher: readonly CastVote[];
}

/**
 * One case of a proof: a possible hidden vote (one that its acceptor later overwrote, so that the
 * table does not show it), and the ballot that this vote makes impossible.
 */
export interface Attempt {
  readonly hidden: CastVote;
  readonly obstacle: Obstacle;
  /**
   * Whether two values need the same ballot. That is so if the ballot that this case makes
   * impossible could adopt its value only from the ballot of `hidden`, which carries another value.
   */
  readonly isContested: boolean;
}

export interface Conflict {
  /**
   * The vote in the table whose value can only have been adopted from a hidden vote, which is one
   * that its acceptor later overwrote.
   */
  readonly needy: TableVote;
  /**
   * The ballot below which the hidden vote must have been cast. It is the ballot of `needy`, or an
   * earlier one.
   */
  readonly before: number;
  /**
   * Every possible ballot and acceptor for the hidden vote, the latest first, each with the ballot
   * that it makes impossible.
   */
  readonly attempts: readonly Attempt[];
}

/**
 * The reason why no run of Paxos matches a table of votes up to `ballot`. `values` are the values
 * that the table shows for that ballot.
 */
export type Reason = { readonly ballot: number; readonly values: readonly string[] } & (
  | { readonly kind: 'two-values' }
  | { readonly kind: 'no-earlier-ballot' | 'outranked'; readonly obstacle: Obstacle }
  | ({ readonly kind: 'conflict' } & Conflict)
  | { readonly kind: 'searched' }
);

/**
 * The maximum number of cases in a proof. A longer list would be an exhaustive search rather than
 * an explanation.
 */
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

/**
 * Returns a lower bound on the highest vote that a majority's promises for `ballot` report,
 * whichever majority it is. The bound is a ballot number, or 0 if some majority may report no vote.
 */
const getFloor = (known: Known, ballot: number): number =>
  getReports(known, ballot)
    .map((vote) => vote?.ballot ?? 0)
    .sort((a, b) => a - b)[majoritySize(known.size) - 1] ?? 0;

/**
 * Returns the ballots below `ballot` that can carry the value, in ascending order. Each either has
 * a known vote for the value, or has no known vote and might have proposed it.
 */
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

/**
 * Returns the earlier ballots from which the vote's ballot could adopt its value, because a vote
 * there can be the highest that a majority reports. Returns null if a majority may report no vote
 * at all.
 */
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
 * Lists the votes below ballot `before` from which `needy` could have got its value, and which the
 * table does not show because their acceptors later overwrote them. The list is empty if no such
 * vote is needed. Otherwise, tracing the value back through the ballots that adopted it must lead
 * to one of these votes.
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

/**
 * Returns the simplest reason why a ballot of the table is impossible. Every kind of reason is a
 * proof, except for 'searched', which relies on the solver.
 */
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
