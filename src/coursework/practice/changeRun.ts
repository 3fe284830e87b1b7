import type { Change } from './changes.ts';
import { type Frame, play } from './machines.ts';
import type { BallotFormat } from './table.ts';

export interface ChangeRun {
  readonly frames: readonly Frame[];
  readonly formatBallot: BallotFormat;
}

/**
 * Plays the run that shows why a change to Paxos is unsafe, for display in a table with one row per
 * ballot. If the run uses a ballot twice, the second use gets its own row, with a label such as "1
 * again". In the returned frames, replies and votes have the number of their row as their ballot.
 */
export function playChange({ size = 3, run = [], bugId }: Change): ChangeRun {
  const sentAs = new Map<number, number>();
  const votedIn = new Map<number, number>();
  const frames = play(size, run, bugId).map((frame): Frame => {
    const row = frame.step.ballot ?? 0;
    for (const { kind, from, ballot } of frame.replies) {
      if (ballot !== row) sentAs.set(row, ballot);
      if (kind === 'accepted') votedIn.set(from, row);
    }
    return {
      ...frame,
      replies: frame.replies.map((reply) => ({ ...reply, ballot: row })),
      acceptors: frame.acceptors.map(({ promised, vote }, acceptor) => ({
        promised,
        vote: vote && { ...vote, ballot: votedIn.get(acceptor) ?? vote.ballot },
      })),
    };
  });
  const formatBallot: BallotFormat = (row) =>
    sentAs.has(row)
      ? `${sentAs.get(row)} again`
      : `${row - [...sentAs.keys()].filter((reused) => reused < row).length}`;
  return { frames, formatBallot };
}
