/* Keep sending plays past the stops, so its pace is a multiple of the chosen speed. */

import { extent } from 'd3-array';
import { isRoutineMessage } from '../../cluster/presenters';
import { getNodeKvState } from '../../cluster/serverQueries';
import { clamp } from '../../lib/geometry';
import { getProtocol } from '../../protocols/registry';
import { type Micros, msToMicros } from '../../sim/time';
import { isRepair } from '../facts/recentEvents';
import { MAX_SHORT_CATCH_UP } from '../facts/recovery';
import type { Branch } from '../history/branch';
import { countSlotEvents, type SlotEvent } from '../history/slotTrace';
import { getCutOffByPartition } from '../snapshot/cutOff';

/**
 * With these, a request takes four seconds in every protocol, and a long catch-up about as long.
 * A leader sends what a server has missed in batches. Without one, the server waits for resends and polls.
 */
const FACTORS = {
  withLeader: { usual: 1, catchUp: 2, steadyTime: msToMicros(60) },
  leaderless: { usual: 2, catchUp: 20, steadyTime: msToMicros(300) },
};
/** While only resends and acknowledgements are in flight, there is little to watch. */
const WAIT_FACTOR = 3;
/** A server may never catch up, as after losing its disk, and the run must not race for ever. */
const MAX_CATCH_UP_TIME = msToMicros(1500);
const MAX_TIME_PER_SLOT = msToMicros(500);
/** A catch-up may need an election, or a round for each slot, so it gets ever faster after its steady time. */
const MAX_ACCELERATION = 50;

/** The speed at which Keep sending plays. Nothing is hurried while the user aims at a message. */
export function getBusySpeed(branch: Branch, speed: number, isAiming: boolean): number {
  const { usual } = getFactors(branch);
  if (isAiming) return speed * usual;
  const isWaiting = branch.snapshot.world.wires.every(({ message }) => isRoutineMessage(message));
  const outsideCatchUp = isWaiting ? usual * WAIT_FACTOR : usual;
  const factor = findCatchUpFactor(branch) ?? outsideCatchUp;
  // A speed that the user has raised hurries both already.
  return Math.max(speed * usual, Math.min(speed, SANDBOX_SPEED) * factor);
}

type Position = Pick<Branch, 'trace' | 'eventIndex' | 'eventAt' | 'snapshot'>;

/** Whether a catch-up plays at more than twice the usual pace, which would puzzle a user who is not told. */
export function isFastForwarding(position: Position, speed: number): boolean {
  const { usual } = getFactors(position);
  const factor = findCatchUpFactor(position) ?? usual;
  return Math.min(speed, SANDBOX_SPEED) * factor > 2 * speed * usual;
}

function findCatchUpFactor(position: Position): number | null {
  const { catchUp, steadyTime } = getFactors(position);
  const time = findCatchUpTime(position);
  return time === null ? null : catchUp * clamp((time / steadyTime) ** 2, 1, MAX_ACCELERATION);
}

const getFactors = ({ snapshot }: Position): typeof FACTORS.withLeader =>
  getProtocol(snapshot.protocol).hasLeader ? FACTORS.withLeader : FACTORS.leaderless;

/** How long a long catch-up has lasted, if the user's latest action was a repair that began one. Otherwise null. */
function findCatchUpTime({ trace, eventIndex, eventAt, snapshot }: Position): Micros | null {
  const { now, nodes, cuts } = snapshot.world;
  const repairedAt = trace.actions.findLast((at) => at <= eventIndex) ?? 0;
  const event = eventAt(repairedAt);
  if (!event || !isRepair({ event, message: undefined, cuts })) return null;
  const cutOff = getCutOffByPartition(snapshot);
  const connected = nodes.filter(
    (node) => node.status === 'up' && !cutOff.includes(node.address) && getNodeKvState(node),
  );
  const [lowest = 0, highest = 0] = extent(connected, (node) => getNodeKvState(node)?.applied);
  const { servers } = (
    trace.slotEvents[countSlotEvents(trace.slotEvents, repairedAt) - 1] as SlotEvent
  ).after;
  const [start = 0, goal = 0] = extent(
    connected,
    ({ address }) => servers[address - 1]?.lastDecided,
  );
  const isLong = Math.max(highest - lowest, goal - start) > MAX_SHORT_CATCH_UP;
  const isOver = lowest >= goal;
  const time = now - event.at;
  const gained = clamp(lowest - start, 0, goal - start);
  const hasStalled = time > MAX_CATCH_UP_TIME + gained * MAX_TIME_PER_SLOT;
  return isLong && !isOver && !hasStalled ? time : null;
}

export const SANDBOX_SPEED = 0.01;
