import { range } from 'd3-array';
import { majoritySize } from '#protocols/shared/quorum';

/** Ballots are whole numbers from 1, as in textbooks. */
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

/** In the order of their first ballot. */
export const getValues = (table: VoteTable): string[] => [
  ...new Set(getVotes(table).map(({ value }) => value)),
];

/** Ascending. */
export const getBallots = (table: VoteTable): number[] => [
  ...new Set(getVotes(table).map(({ ballot }) => ballot)),
];

export const getSubsets = (items: readonly number[]): number[][] =>
  range(2 ** items.length).map((bits) => items.filter((_, i) => bits & (1 << i)));

/** The smallest majorities. A larger one forces the same value as one of these. */
export const getMajorities = (size: number): number[][] =>
  getSubsets(range(size))
    .filter(({ length }) => length === majoritySize(size))
    .sort((a, b) => a.join().localeCompare(b.join()));

export const getHighestVote = (table: VoteTable, acceptors: readonly number[]): TableVote | null =>
  getVotes(acceptors.map((acceptor) => table[acceptor] ?? null)).at(-1) ?? null;
