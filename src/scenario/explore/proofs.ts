import type { ProtocolName } from '../../cluster/settings';
import { PROTOCOL_TRAITS } from '../../protocols/registry';
import { formatAddress } from '../../sim/address';
import { type ClusterSettings, decodeScenario, type Scenario } from '../format';
import { createRun, type Snapshot } from '../run';
import { roundOf } from './clusterSystem';
import { plural } from './scope';
import type { ExploreRequest, SearchBounds } from './types';

/** A cluster small enough to explore exhaustively. */
export interface ProofClusterSize {
  readonly protocol: ProtocolName;
  readonly acceptors: 3 | 5;
  /**
   * Number of servers that each propose their own value. With `multi`, each runs for leader with
   * its own command.
   */
  readonly proposers: number;
  /** Ballots per proposer. */
  readonly rounds: number;
}

/**
 * An exhaustive search of such a cluster. Each proposer has called Start(0, …) with its own value
 * (with `multi`: is or was leader, and has proposed a command for slot 1), and nothing is delivered
 * yet. Messages arrive in any order or never, and retry timers may fire at any time. Ballots are
 * bounded, so the search terminates.
 * @param broken ids of the enabled bugs
 */
export function createProofRequest(
  size: ProofClusterSize,
  broken: readonly string[],
): ExploreRequest {
  const scenario = scenarioOf(size, broken);
  const run = createRun(scenario, true);
  let snapshot = run.initial;
  for (let event = run.next(snapshot); event; event = run.next(snapshot))
    snapshot = run.step(snapshot, event).state;
  return {
    scenario,
    snapshot,
    bounds: boundsOf(size, snapshot),
    aim: { kind: 'violation' },
    shortest: true,
  };
}

/** Returns null if the search is known to finish within seconds and normal memory. */
export function getProofSizeWarning({
  acceptors,
  proposers,
  rounds,
}: ProofClusterSize): string | null {
  if (rounds === 1 && (acceptors === 3 || proposers === 1)) return null;
  if (rounds === 2 && acceptors === 3 && proposers === 1) return null;
  return 'Likely too many states for a proof: it will stop at its bounds, and say how far it came.';
}

function boundsOf(
  { protocol, proposers, rounds }: ProofClusterSize,
  start: Snapshot,
): SearchBounds {
  // Each timeout starts a proposer's next round. The first round starts with the call.
  const timeouts = proposers * (rounds - 1);
  // PMMC counts rounds from 0, the other protocols from 1.
  const firstRound = Math.max(...start.world.nodes.map(roundOf));
  return {
    timeouts: PROTOCOL_TRAITS[protocol].hasLeader ? 2 * timeouts : timeouts,
    rounds: firstRound + rounds - 1,
    seconds: 600,
  };
}

function scenarioOf(size: ProofClusterSize, broken: readonly string[]): Scenario {
  const { protocol, acceptors } = size;
  const players = numbered(size.proposers).map(formatAddress);
  const cluster: Partial<ClusterSettings> = {
    ...{ protocol, peers: acceptors, delivery: 'manual', broken },
    ...(PROTOCOL_TRAITS[protocol].calls.includes('reconfigure') && {
      roles: { replicas: players, leaders: players },
    }),
  };
  const title = `A proof: ${acceptors} acceptors, ${plural(size.proposers, 'proposer')}`;
  const script = SETUP_SCRIPTS[protocol](size);
  const decoded = decodeScenario(JSON.stringify({ format: 'paxoscope/1', title, cluster, script }));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

type Step = Readonly<Record<string, unknown>>;

const VALUES = ['A', 'B', 'C', 'D', 'E'];

function starts({ proposers }: ProofClusterSize): Step[] {
  return numbered(proposers).map((server) => {
    return { start: { peer: formatAddress(server), seq: 0, value: VALUES[server - 1] } };
  });
}

/** The minimal script that makes every proposer propose a value. */
const SETUP_SCRIPTS: Readonly<Record<ProtocolName, (size: ProofClusterSize) => Step[]>> = {
  basic: starts,
  multi: candidacies,
  pmmc: proposals,
};

/**
 * In turn, each candidate misses two heartbeat checks, wins a bare majority and proposes its
 * command for slot 1. All other P1As and P2As stay in flight.
 */
function candidacies({ acceptors, proposers }: ProofClusterSize): Step[] {
  const others = Math.floor(acceptors / 2);
  const followersOf = (leader: number) =>
    numbered(acceptors)
      .filter((server) => server !== leader)
      .slice(-others);
  return numbered(proposers).flatMap((server) => {
    const peer = formatAddress(server);
    const followers = followersOf(server).map(formatAddress);
    const missed = { fire: { peer, timer: 'heartbeatCheck' } };
    // A server that has just heard from a leader needs one more check to time out.
    const heard = numbered(server - 1).some((earlier) => followersOf(earlier).includes(server));
    return [
      ...(heard ? [missed] : []),
      missed,
      missed,
      ...followers.flatMap((follower) => [
        { deliver: { kind: 'p1a', from: peer, to: follower } },
        { deliver: { kind: 'p1b', from: follower, to: peer } },
      ]),
      { propose: { peer, value: VALUES[server - 1] } },
    ];
  });
}

/** Every leader starts with a running scout and knows its proposal for slot 1. */
function proposals({ proposers }: ProofClusterSize): Step[] {
  return numbered(proposers).map((server) => {
    return { propose: { peer: formatAddress(server), value: VALUES[server - 1] } };
  });
}

const numbered = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
