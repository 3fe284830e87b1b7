import type { ProtocolName } from '#protocols/api/settings';
import { getProtocol } from '#protocols/registry/protocols';
import { formatAddress } from '#simulator/address';
import { decodeScenario, type Scenario } from '../format';
import { createRun, type Snapshot } from '../run';
import { getHighestRound } from './clusterSystem';
import { formatCountOrNone } from './scope';
import type { ExploreRequest, SearchBounds } from './types';

/** A cluster small enough to explore exhaustively. */
export interface ProofClusterSize {
  readonly protocol: ProtocolName;
  readonly acceptors: 3 | 5;
  /** Number of servers that each propose their own value. */
  readonly proposers: number;
  /** Ballots per proposer. */
  readonly rounds: number;
}

/**
 * An exhaustive search of such a cluster. Each proposer has proposed its own value for the first
 * slot. Messages arrive in any order or never, and retry timers may fire at any time. Ballots are
 * bounded, so the search terminates.
 * @param broken ids of the enabled bugs
 */
export function createProofRequest(
  size: ProofClusterSize,
  broken: readonly string[],
): ExploreRequest {
  const scenario = scenarioOf(size, broken);
  const run = createRun(scenario, { lenient: true });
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
  return 'Likely too many states for a proof: it will stop at its bounds, and report how far it got.';
}

function boundsOf(
  { protocol, proposers, rounds }: ProofClusterSize,
  start: Snapshot,
): SearchBounds {
  // Each timeout starts a proposer's next round. The first round starts with the call.
  const timeouts = proposers * (rounds - 1);
  // PMMC counts rounds from 0, the other protocols from 1.
  const firstRound = Math.max(...start.world.nodes.map(getHighestRound));
  return {
    timeouts: getProtocol(protocol).hasLeader ? 2 * timeouts : timeouts,
    rounds: firstRound + rounds - 1,
    seconds: 600,
  };
}

function scenarioOf(size: ProofClusterSize, broken: readonly string[]): Scenario {
  const { protocol, acceptors } = size;
  const proposers = [...VALUES.slice(0, size.proposers)].map((value, i) => ({
    peer: formatAddress(i + 1),
    value,
  }));
  const { options, script } = getProtocol(protocol).createProofSetup(acceptors, proposers);
  const cluster = { protocol, peers: acceptors, delivery: 'manual', broken, ...options };
  const title = `A proof: ${acceptors} acceptors, ${formatCountOrNone(size.proposers, 'proposer')}`;
  const decoded = decodeScenario(JSON.stringify({ format: 'paxoscope/1', title, cluster, script }));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

const VALUES = 'ABCDE';
