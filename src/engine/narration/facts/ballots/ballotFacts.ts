import { group } from 'd3-array';
import type { SlotFacts } from '#protocols/api/historyVariables';
import { type Ballot, formatBallot } from '#protocols/shared/ballot';

type BallotFacts = Pick<SlotFacts, 'asked' | 'ballots'>;

const BY_BALLOT = new WeakMap<readonly object[], ReadonlyMap<string, readonly object[]>>();

function listOwn<T extends { readonly ballot: Ballot }>(
  all: readonly T[],
  ballot: Ballot,
): readonly T[] {
  const byBallot = BY_BALLOT.get(all) ?? group(all, (one) => formatBallot(one.ballot));
  BY_BALLOT.set(all, byBallot);
  return (byBallot.get(formatBallot(ballot)) ?? []) as readonly T[];
}

/**
 * Returns the values that one ballot has proposed in a slot, and the votes cast in that ballot. The
 * lookup uses an index, because dueling proposers may go through thousands of ballots.
 */
export const getBallotFacts = ({ asked, ballots }: SlotFacts, ballot: Ballot): BallotFacts => ({
  asked: listOwn(asked, ballot),
  ballots: listOwn(ballots, ballot),
});
