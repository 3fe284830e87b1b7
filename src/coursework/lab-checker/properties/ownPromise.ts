import { type Ballot, compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import { formatImportedBallot } from '../trace.ts';
import type { SeenPromise, SeenVote } from './ledger.ts';
import type { LineCheckContext } from './property.ts';

/**
 * Returns the promise that a leader is assumed to have made to itself without logging it. The
 * promise reports the vote that best justifies the proposal: the highest vote for that value that
 * the leader may hold, or else the vote that the leader has logged, or else none.
 */
export function assumeOwnPromise(
  { step: { line }, ledger }: LineCheckContext,
  leader: Address,
  { ballot, position, value }: { ballot: Ballot; position: number; value: string },
): SeenPromise {
  const logged = ledger.ownVotes(leader).get(position);
  const record = logged && ledger.at(position).ballots.get(formatImportedBallot(logged.ballot));
  let best: SeenVote | undefined =
    logged && compareBallots(logged.ballot, ballot) < 0
      ? { ...logged, value: logged.value ?? record?.values.keys().next().value ?? null }
      : undefined;
  for (const entry of ledger.heldEntries(leader, position)) {
    if ((entry.value ?? value) !== value) continue;
    // An entry that the leader itself sent in this ballot is the proposal, so it cannot justify the
    // proposal.
    if (entry.isOwn && compareBallots(entry.ballot, ballot) >= 0) continue;
    const vote = { ballot: entry.ballot ?? ballot, value, line, isDecided: entry.isDecided };
    if (vote.isDecided || compareBallots(vote.ballot, best?.ballot ?? null) >= 0) best = vote;
    if (vote.isDecided) break;
  }
  const votes = new Map(best && [[position, best]]);
  return { acceptor: leader, line, votes, cleared: -1, isAssumed: true };
}
