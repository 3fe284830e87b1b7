import { formatAddress } from '#simulator/address';
import type { ProofProposer, ProofSetup } from '../../api/protocol';
import { HEARTBEAT_CHECK_TIMER } from '../settings';

/**
 * In turn, each candidate misses two heartbeat checks, wins a bare majority and proposes its
 * command for slot 1. All other P1As and P2As stay in flight.
 */
export function createProofSetup(
  acceptors: number,
  proposers: readonly ProofProposer[],
): ProofSetup {
  const servers = Array.from({ length: acceptors }, (_, i) => formatAddress(i + 1));
  const followersOf = (leader: string) =>
    servers.filter((server) => server !== leader).slice(-Math.floor(acceptors / 2));
  const script = proposers.flatMap(({ peer, value }, i) => {
    const missed = { fire: { peer, timer: HEARTBEAT_CHECK_TIMER } };
    // A server that has just heard from a leader needs one more check to time out.
    const heard = proposers.slice(0, i).some((earlier) => followersOf(earlier.peer).includes(peer));
    return [
      ...(heard ? [missed] : []),
      missed,
      missed,
      ...followersOf(peer).flatMap((follower) => [
        { deliver: { kind: 'p1a', from: peer, to: follower } },
        { deliver: { kind: 'p1b', from: follower, to: peer } },
      ]),
      { propose: { peer, value } },
    ];
  });
  return { script };
}
