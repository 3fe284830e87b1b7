import type { RowIds, RowModel } from '../rowModel.ts';
import { leastRow, permutations, sortedBlocks, subsets } from './permutations.testkit.ts';

export interface VotingConfig {
  readonly acceptors: number;
  readonly ballots: number;
  readonly values: number;
  readonly isSymmetric?: boolean;
}

/**
 * Builds a model of the voting algorithm behind Paxos, which has no messages (`Voting.tla` in the
 * TLA⁺ examples). A state is a row of numbers. For each acceptor, it holds the ballot that the
 * acceptor has reached and the value that it voted for in each ballot. Ballots and values count
 * from 1, and 0 means none.
 */
export function votingModel({
  acceptors,
  ballots,
  values,
  isSymmetric = false,
}: VotingConfig): RowModel {
  const width = ballots + 1;
  const quorums = subsets(acceptors, Math.floor(acceptors / 2) + 1);
  const eachAcceptor = Array.from({ length: acceptors }, (_, a) => a);
  const eachBallot = Array.from({ length: ballots }, (_, i) => i + 1);
  const eachValue = Array.from({ length: values }, (_, i) => i + 1);
  const reached = (row: RowIds, a: number) => row[a * width] as number;
  const voteOf = (row: RowIds, a: number, b: number) => row[a * width + b] as number;

  /**
   * Counts the ways in which the quorum shows that only `v` can be chosen below ballot `b`. If no
   * member voted below `b`, there is one way. Otherwise there is one for each vote for `v` in the
   * last ballot in which any member voted.
   */
  function showsSafe(row: RowIds, quorum: readonly number[], b: number, v: number): number {
    if (quorum.some((a) => reached(row, a) < b)) return 0;
    for (let c = b - 1; c > 0; c--) {
      const votes = quorum.map((a) => voteOf(row, a, c)).filter((vote) => vote !== 0);
      if (votes.length > 0) return votes.filter((vote) => vote === v).length;
    }
    return 1;
  }

  function mayVote(row: RowIds, a: number, b: number, v: number): boolean {
    if (reached(row, a) > b || voteOf(row, a, b) !== 0) return false;
    return eachAcceptor.every((other) => [0, v].includes(voteOf(row, other, b)));
  }

  const namings = permutations(values);

  return {
    initial: () => [new Array<number>(acceptors * width).fill(0)],
    expand(row, emit) {
      for (const a of eachAcceptor) {
        for (const b of eachBallot) {
          if (b > reached(row, a)) emit(row.with(a * width, b));
          for (const v of eachValue) {
            if (!mayVote(row, a, b, v)) continue;
            const next = row.with(a * width, b).with(a * width + b, v);
            for (const quorum of quorums) {
              for (let witnesses = showsSafe(row, quorum, b, v); witnesses > 0; witnesses--)
                emit(next);
            }
          }
        }
      }
    },
    canonical: (row) =>
      isSymmetric
        ? leastRow(
            namings.map((names) => {
              const renamed = row.map((part, i) =>
                i % width === 0 || part === 0 ? part : 1 + (names[part - 1] as number),
              );
              return sortedBlocks(renamed, acceptors, width);
            }),
          )
        : row,
    broken(row) {
      const chosen = eachValue.filter((v) =>
        eachBallot.some((b) => quorums.some((q) => q.every((a) => voteOf(row, a, b) === v))),
      );
      return chosen.length > 1 ? 'agreement' : null;
    },
  };
}
