import { type Ballot, compareBallots, maxBallot } from '#protocols/shared/ballot';
import type { ReportedVote } from '../trace.ts';

/**
 * Splits the votes in a promise into each slot's highest votes and the superseded ones. This is
 * needed because an acceptor may list every vote that it has cast, as in PMMC.
 */
export function findHighestVotes(votes: readonly ReportedVote[]): {
  readonly highest: readonly ReportedVote[];
  readonly superseded?: readonly ReportedVote[];
} {
  if (votes.length < 2) return { highest: votes };
  const ballots = new Map<number, Ballot>();
  for (const { position, ballot } of votes)
    ballots.set(position, maxBallot(ballot, ballots.get(position) ?? ballot));
  if (ballots.size === votes.length) return { highest: votes };
  const isHighest = ({ position, ballot }: ReportedVote) =>
    compareBallots(ballot, ballots.get(position) ?? null) === 0;
  return { highest: votes.filter(isHighest), superseded: votes.filter((it) => !isHighest(it)) };
}
