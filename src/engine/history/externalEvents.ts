import { isClerk } from '#protocols/api/clerkCalls';
import type { ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import { getManualEventTime } from '#simulator/manualEventTime';
import type { PendingTimer } from '#simulator/world';
import { findEnvelope, getNode, isHeld } from '#simulator/world';
import type { Snapshot } from '../scenario/run.ts';
import { getHighestSlot } from '../snapshot/logCells.ts';
import { getLogProgress } from '../snapshot/logMarkers.ts';
import { findClusterObstacle } from '../snapshot/obstacles.ts';
import type { BranchStep } from './branch.ts';
import type { TracedMessage } from './runTrace.ts';

/** Whether the event comes from a script or the user rather than from the simulation itself. */
export function isExternalEvent(event: ClusterEvent, world: ClusterWorld): boolean {
  switch (event.type) {
    case 'wait':
      return false;
    case 'deliver': {
      const due = findEnvelope(world, event.wire)?.at ?? 0;
      return world.delivery === 'manual' || isHeld(world, event.wire) || due > event.at;
    }
    case 'fire': {
      const { node, timer } = event;
      const due = world.timers.find((one) => one.node === node && one.name === timer)?.at ?? 0;
      return world.delivery === 'manual' || due > event.at;
    }
    default:
      return true;
  }
}

/**
 * Returns the next event of a run whose messages are delivered manually. That is the delivery of
 * the oldest message or, if there is none, the firing of the next timer.
 */
export function nextManualEvent(snapshot: Snapshot): ClusterEvent | null {
  const { world } = snapshot;
  const statusOf = (address: number) => getNode(world, address).status;
  const [oldest] = world.wires
    .filter(({ to }) => statusOf(to) !== 'paused')
    .toSorted((a, b) => a.id - b.id);
  if (oldest) {
    const delivery = { type: 'deliver', wire: oldest.id } as const;
    return { ...delivery, at: getManualEventTime(world, delivery) };
  }
  const timer = findNextTimer(snapshot);
  if (!timer) return null;
  // If the clock stood still, a short periodic timer would always come before an election timeout.
  return { type: 'fire', node: timer.node, timer: timer.name, at: Math.max(world.now, timer.at) };
}

/**
 * How long an overdue client timeout is postponed so that servers' timers can fire first, in
 * microseconds.
 */
const MAX_CLIENT_DELAY = 1_000_000;

/**
 * Returns the timer to fire next in a run with manual delivery, which is normally the earliest one.
 * In a protocol without a leader, if the servers can reach each other, the timer of a server with
 * unapplied instances goes before a client's timeout. Otherwise a client whose timeout a script has
 * left overdue would retry first, and each retry uses up another instance.
 */
function findNextTimer(snapshot: Snapshot): PendingTimer | undefined {
  const { world, protocol } = snapshot;
  const timers = world.timers.filter(({ node }) => getNode(world, node).status === 'up');
  const [first] = timers;
  if (!first || !isClerk(first.node) || getProtocol(protocol).hasLeader) return first;
  if (world.cuts.length > 0 || findClusterObstacle(snapshot)) return first;
  const isUnfinished = (node: number): boolean =>
    !isClerk(node) && (getLogProgress(snapshot, node).applied ?? -1) < getHighestSlot(snapshot);
  return (
    timers.find(({ node, at }) => at < first.at + MAX_CLIENT_DELAY && isUnfinished(node)) ?? first
  );
}

/**
 * Whether the user or a script caused this event, rather than the simulation. With manual delivery,
 * every event counts as an action. The exception is after the user has left a lesson's script: from
 * then on, the deliveries and timers that come in their normal order do not count.
 */
export function isAction({
  event,
  before,
  hasLeftLesson,
}: Pick<BranchStep, 'event' | 'before' | 'hasLeftLesson'>): boolean {
  if (!isExternalEvent(event, before.world)) return false;
  const deliversInTurn = hasLeftLesson && before.world.delivery === 'manual';
  const due = deliversInTurn ? nextManualEvent(before) : null;
  if (event.type === 'deliver' && due?.type === 'deliver') return event.wire !== due.wire;
  if (event.type === 'fire' && due?.type === 'fire')
    return event.node !== due.node || event.timer !== due.timer;
  return true;
}

/** A fault or repair that the user or a script made. */
export interface Action {
  readonly eventIndex: number;
  readonly event: ClusterEvent;
  /** The message that the action dropped, held, released or duplicated, if any. */
  readonly message: TracedMessage | undefined;
}
