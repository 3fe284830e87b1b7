import { decodeScenario, type Scenario } from '#engine/scenario/format/index';
import type { Run, Snapshot } from '#engine/scenario/run';
import type { ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { getSlotStatus } from '#protocols/registry/serverQueries';
import type { InstanceStatus } from '#protocols/shared/slotStatus';

/**
 * Builds a test scenario from a script. It goes through the same decoder as a file, so omitted
 * fields get the format's defaults.
 */
export function scenario(script: readonly unknown[], cluster: object = {}): Scenario {
  const base = { protocol: 'basic', peers: 3 };
  const file = {
    format: 'paxoscope/1',
    title: 'A test',
    cluster: { ...base, ...cluster },
    script,
  };
  const decoded = decodeScenario(JSON.stringify(file));
  if (!decoded.ok) throw new Error(`${decoded.pointer}: ${decoded.reason}`);
  return decoded.scenario;
}

/** The snapshot after all scheduled events up to and including `untilMs`. */
export function playUntil(run: Run, from: Snapshot, untilMs: number, max = 100_000): Snapshot {
  let snapshot = from;
  for (let i = 0; i < max; i++) {
    const event = run.next(snapshot);
    if (!event || event.at > untilMs * 1000) return snapshot;
    snapshot = run.step(snapshot, event).state;
  }
  throw new Error(`more than ${max} events before ${untilMs} ms`);
}

/** An event without a time; it happens at the snapshot's current time. */
export type UntimedClusterEvent = ClusterEvent extends infer E
  ? E extends ClusterEvent
    ? Omit<E, 'at'>
    : never
  : never;

export const atCurrentTime = (world: ClusterWorld, action: UntimedClusterEvent): ClusterEvent =>
  ({ ...action, at: world.now }) as ClusterEvent;

export const start = (node: number, seq: number, value: string): UntimedClusterEvent => ({
  type: 'call',
  node,
  request: { type: 'start', seq, value },
});

export const propose = (node: number, value: string): UntimedClusterEvent => ({
  type: 'call',
  node,
  request: { type: 'propose', value },
});

export const done = (node: number, seq: number): UntimedClusterEvent => ({
  type: 'call',
  node,
  request: { type: 'done', seq },
});

/**
 * Returns each server's status in the instance `seq`: "decided x", "pending", "forgotten" or
 * "crashed".
 */
export function getStatuses(world: ClusterWorld, seq: number): string[] {
  return world.nodes.map(({ state }) => (state ? shown(getSlotStatus(state, seq)) : 'crashed'));
}

const shown = (status: InstanceStatus) =>
  status.fate === 'decided' ? `decided ${status.value}` : status.fate;
