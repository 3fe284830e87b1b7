import type { Scenario } from '../src/engine/scenario/format/index.ts';
import { decodeScenario } from '../src/engine/scenario/format/index.ts';
import type { ClusterEvent, ClusterWorld } from '../src/protocols/api/world.ts';
import { getClusterKernel } from '../src/protocols/registry/kernels.ts';

export interface WorkloadOptions {
  readonly peers: number;
  /** Whether all peers call Done periodically. Otherwise no instance is ever garbage-collected. */
  readonly collectsGarbage: boolean;
}

const DEFAULT_WORKLOAD: WorkloadOptions = { peers: 5, collectsGarbage: true };
/**
 * Start calls rotate through the peers. Every tenth is preceded by Done on all peers, which keeps
 * the log short.
 */
const START_EVERY_MS = 10;
const DONE_EVERY = 10;

/** A reliable network and no script: the workload supplies the calls. */
export function createBenchmarkScenario({ peers } = DEFAULT_WORKLOAD): Scenario {
  const file = {
    format: 'paxoscope/1',
    title: 'Bench',
    cluster: { protocol: 'basic', peers },
    script: [],
  };
  const decoded = decodeScenario(JSON.stringify(file));
  if (!decoded.ok) throw new Error(decoded.reason);
  return decoded.scenario;
}

export const benchmarkKernel = getClusterKernel(createBenchmarkScenario().cluster);

/**
 * Returns a function that picks the next event: a call when one is due, otherwise the kernel's next
 * event.
 */
export function createWorkload({
  peers,
  collectsGarbage,
} = DEFAULT_WORKLOAD): (world: ClusterWorld) => ClusterEvent {
  let next = 0;
  let waiting: ClusterEvent[] = [];

  function callsOf(k: number): ClusterEvent[] {
    const at = k * START_EVERY_MS * 1000;
    const node = (k % peers) + 1;
    const start: ClusterEvent = {
      at,
      type: 'call',
      node,
      request: { type: 'start', seq: k, value: `value ${k}` },
    };
    if (!collectsGarbage || k === 0 || k % DONE_EVERY > 0) return [start];
    const seq = k - DONE_EVERY;
    const dones = Array.from({ length: peers }, (_, i): ClusterEvent => {
      return { at, type: 'call', node: i + 1, request: { type: 'done', seq } };
    });
    return [...dones, start];
  }

  return (world) => {
    if (waiting.length === 0) waiting = callsOf(next++);
    const natural = benchmarkKernel.next(world);
    const call = waiting[0] as ClusterEvent;
    if (natural && natural.at < call.at) return natural;
    waiting.shift();
    return call;
  };
}
