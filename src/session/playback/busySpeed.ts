/* Keep sending plays past the stops, so its pace is a multiple of the chosen speed. */

import { extent } from 'd3-array';
import { isRoutineMessage } from '../../cluster/presenters';
import { getNodeKvState } from '../../cluster/serverQueries';
import { getProtocol } from '../../protocols/registry';
import { msToMicros } from '../../sim/time';
import type { Branch } from '../branches/branch';
import { isRepair } from '../explanation/recentEvents';
import { MAX_SHORT_CATCH_UP } from '../explanation/recovery';
import { getCutOffByPartition } from '../queries/cutOff';
import { SANDBOX_SPEED } from '../sandbox/newRun';

/**
 * With these, a request takes four seconds in every protocol, and a long catch-up about as long.
 * A leader sends what a server has missed in batches. Without one, the server waits for resends and polls.
 */
const FACTORS = {
  withLeader: { usual: 1, catchUp: 2 },
  leaderless: { usual: 2, catchUp: 20 },
};
/** While only resends and acknowledgements are in flight, there is little to watch. */
const WAIT_FACTOR = 3;
/** A server may never catch up, as after losing its disk, and the run must not race for ever. */
const MAX_CATCH_UP_TIME = msToMicros(1500);

/** The speed at which Keep sending plays. Nothing is hurried while the user aims at a message. */
export function getBusySpeed(branch: Branch, speed: number, isAiming: boolean): number {
  const { usual, catchUp } = getFactors(branch);
  if (isAiming) return speed * usual;
  const isWaiting = branch.snapshot.world.wires.every(({ message }) => isRoutineMessage(message));
  const outsideCatchUp = isWaiting ? usual * WAIT_FACTOR : usual;
  const factor = isFarBehindAfterRepair(branch) ? catchUp : outsideCatchUp;
  // A speed that the user has raised hurries both already.
  return Math.max(speed * usual, Math.min(speed, SANDBOX_SPEED) * factor);
}

type Position = Pick<Branch, 'trace' | 'eventIndex' | 'eventAt' | 'snapshot'>;

/** Whether a catch-up plays at more than twice the usual pace, which would puzzle a user who is not told. */
export function isFastForwarding(position: Position, speed: number): boolean {
  const { usual, catchUp } = getFactors(position);
  const isMuchFaster = Math.min(speed, SANDBOX_SPEED) * catchUp > 2 * speed * usual;
  return isMuchFaster && isFarBehindAfterRepair(position);
}

const getFactors = ({ snapshot }: Position): typeof FACTORS.withLeader =>
  getProtocol(snapshot.protocol).hasLeader ? FACTORS.withLeader : FACTORS.leaderless;

/** Whether the user's latest action was a recent repair, and a connected store is still far behind. */
function isFarBehindAfterRepair({ trace, eventIndex, eventAt, snapshot }: Position): boolean {
  const { now, nodes, cuts } = snapshot.world;
  const event = eventAt(trace.actions.findLast((at) => at <= eventIndex) ?? 0);
  if (
    !event ||
    !isRepair({ event, message: undefined, cuts }) ||
    now - event.at > MAX_CATCH_UP_TIME
  )
    return false;
  const cutOff = getCutOffByPartition(snapshot);
  const connected = nodes.filter(
    ({ address, status }) => status === 'up' && !cutOff.includes(address),
  );
  const [lowest = 0, highest = 0] = extent(connected, (node) => getNodeKvState(node)?.applied);
  return highest - lowest > MAX_SHORT_CATCH_UP;
}
