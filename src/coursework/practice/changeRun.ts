import type { Change } from './changes.ts';
import { type Frame, play } from './machines.ts';
import type { BallotFormat } from './table.ts';

export interface ChangeRun {
  readonly frames: readonly Frame[];
  readonly formatBallot: BallotFormat;
}

/**
 * Plays a change's run for a table with one row per ballot. A ballot that is used twice gets a
 * second row: its replies and votes take their step's number, which is shown as "1 again".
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
