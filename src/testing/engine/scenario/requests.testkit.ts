import { startExploration } from '#engine/scenario/explore/exploration';
import type { ExploreRequest, SearchResult } from '#engine/scenario/explore/types';
import { decodeScenario } from '#engine/scenario/format/index';
import { createRun, type Snapshot } from '#engine/scenario/run';

const TWO_STARTS = [
  { start: { peer: 'S1', seq: 0, value: 'a' } },
  { start: { peer: 'S2', seq: 0, value: 'b' } },
];

/**
 * A Multi-Paxos script in which S1 is elected with the promises of S1 and S2, and proposes one
 * command. S3 then starts an election.
 */
const TWO_LEADERS = [
  { fire: { peer: 'S1', timer: 'heartbeatCheck' } },
  { fire: { peer: 'S1', timer: 'heartbeatCheck' } },
  { deliver: { kind: 'p1a', to: 'S2' } },
  { deliver: { kind: 'p1b', from: 'S2' } },
  { propose: { peer: 'S1', value: 'a' } },
  { fire: { peer: 'S3', timer: 'heartbeatCheck' } },
  { fire: { peer: 'S3', timer: 'heartbeatCheck' } },
];

/** The settings of a small PMMC cluster: 2 replicas, 2 leaders and 3 acceptors on three servers. */
export const SMALL_PMMC = {
  protocol: 'pmmc',
  preemption: 'retry',
  roles: { replicas: ['S1', 'S2'], leaders: ['S1', 'S2'] },
} as const;
const TWO_REPLICAS = [
  { propose: { peer: 'S1', value: 'a' } },
  { propose: { peer: 'S2', value: 'b' } },
];

export const START_SCRIPTS = { basic: TWO_STARTS, multi: TWO_LEADERS, pmmc: TWO_REPLICAS } as const;

/**
 * Creates a request for the model checker to search from the state at the end of a script, which is
 * run with manual delivery.
 */
export function createExploreRequest(
  script: readonly unknown[],
  cluster: Readonly<Record<string, unknown>> = {},
  more: Partial<ExploreRequest> = {},
): ExploreRequest {
  const text = JSON.stringify({
    format: 'paxoscope/1',
    title: 'A test',
    cluster: { protocol: 'basic', peers: 3, delivery: 'manual', ...cluster },
    script,
  });
  const decoded = decodeScenario(text);
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  const run = createRun(decoded.scenario);
  let snapshot: Snapshot = run.initial;
  while (!run.isFinished(snapshot)) {
    const event = run.next(snapshot);
    if (!event) throw new Error('the script comes to no end');
    snapshot = run.step(snapshot, event).state;
  }
  if (snapshot.cue.failure) throw new Error(snapshot.cue.failure.message);
  return {
    scenario: decoded.scenario,
    snapshot,
    bounds: {},
    aim: { kind: 'violation' },
    shortest: true,
    ...more,
  };
}

/** Runs a model checker search to completion. Its clock is frozen, so no time limit applies. */
export function runExploration(
  request: ExploreRequest,
  walks?: Parameters<typeof startExploration>[2],
): SearchResult {
  const exploration = startExploration(request, () => 0, walks);
  while (!exploration.run({ ms: Number.POSITIVE_INFINITY }));
  return exploration.result;
}
