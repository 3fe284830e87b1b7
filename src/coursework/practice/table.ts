import { range } from 'd3-array';
import { majoritySize } from '#protocols/shared/quorum';

/** A vote in a practice problem's table. Its ballot is a whole number from 1, as in textbooks. */
export interface TableVote {
  readonly ballot: number;
  readonly value: string;
}

/** Each acceptor's latest vote in one instance. Acceptors are named by their index. */
export type VoteTable = readonly (TableVote | null)[];

export const TABLE_SIZES = [3, 4, 5];

/** Writes a ballot in the notation of the user's own table, which may start at 0 or have two parts. */
export type BallotFormat = (ballot: number) => string;

export const formatTable = (table: VoteTable, formatBallot: BallotFormat = String): string =>
  table.map((vote) => (vote ? `${formatBallot(vote.ballot)}:${vote.value}` : 'none')).join(',');

export const getVotes = (table: VoteTable): TableVote[] =>
  table.filter((vote) => vote !== null).sort((a, b) => a.ballot - b.ballot);

/** Returns the distinct values in the table, in the order of their lowest ballots. */
export const getValues = (table: VoteTable): string[] => [
  ...new Set(getVotes(table).map(({ value }) => value)),
];

/** Returns the distinct ballots in the table, in ascending order. */
export const getBallots = (table: VoteTable): number[] => [
  ...new Set(getVotes(table).map(({ ballot }) => ballot)),
];

export const getSubsets = (items: readonly number[]): number[][] =>
  range(2 ** items.length).map((bits) => items.filter((_, i) => bits & (1 << i)));

/**
 * Lists the smallest majorities of `size` acceptors. Larger ones are not needed, because each
 * forces the same value as one of these.
 */
export const getMajorities = (size: number): number[][] =>
  getSubsets(range(size))
    .filter(({ length }) => length === majoritySize(size))
    .sort((a, b) => a.join().localeCompare(b.join()));

export const getHighestVote = (table: VoteTable, acceptors: readonly number[]): TableVote | null =>
  getVotes(acceptors.map((acceptor) => table[acceptor] ?? null)).at(-1) ?? null;
