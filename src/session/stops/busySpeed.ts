/* Keep sending plays past the stops, so its pace is a multiple of the chosen speed. */

import { isRoutineMessage } from '../../cluster/presenters';
import { clamp } from '../../lib/geometry';
import { getProtocol } from '../../protocols/registry';
import { type Micros, msToMicros } from '../../sim/time';
import { getStanding } from '../facts/busyRunQueries';
import { isLongCatchUp, listCatchUps } from '../facts/catchUps';
import type { RunSource } from '../facts/recentEvents';
import type { Branch } from '../history/branch';
import { listConnectedReplicas } from '../snapshot/connectedServers';
import { getLogProgress } from '../snapshot/logMarkers';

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
/** A server may never catch up, as on a network that loses everything, and the run must not race for ever. */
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
  const { trace, eventIndex, snapshot } = branch;
  const factor =
    findCatchUpFactor({ trace, eventIndex, snapshot, records: branch }) ?? outsideCatchUp;
  // A speed that the user has raised hurries both already.
  return Math.max(speed * usual, Math.min(speed, SANDBOX_SPEED) * factor);
}

/** Whether a catch-up plays at more than twice the usual pace, which would puzzle a user who is not told. */
export function isFastForwarding(position: RunSource, speed: number): boolean {
  const { usual } = getFactors(position);
  const factor = findCatchUpFactor(position) ?? usual;
  return Math.min(speed, SANDBOX_SPEED) * factor > 2 * speed * usual;
}

function findCatchUpFactor(position: RunSource): number | null {
  const { catchUp, steadyTime } = getFactors(position);
  const time = findCatchUpTime(position);
  return time === null ? null : catchUp * clamp((time / steadyTime) ** 2, 1, MAX_ACCELERATION);
}

const getFactors = ({ snapshot }: Pick<RunSource, 'snapshot'>): typeof FACTORS.withLeader =>
  getProtocol(snapshot.protocol).hasLeader ? FACTORS.withLeader : FACTORS.leaderless;

/** How long the stores have waited for a long catch-up. Null if there is none, or if it has stalled. */
function findCatchUpTime(source: RunSource): Micros | null {
  const { snapshot, records, eventIndex } = source;
  const long = listCatchUps(source).filter(
    ({ missed, lostSlot }) => isLongCatchUp(missed.length) && lostSlot === null,
  );
  if (long.length === 0) return null;
  const applied = Math.min(
    ...listConnectedReplicas(snapshot).map(
      (server) => getLogProgress(snapshot, server).applied ?? -1,
    ),
  );
  const awaited = long.filter(({ missed }) => missed.some((slot) => slot > applied));
  if (awaited.length === 0) return null;
  // A catch-up may have had to wait for the return of a further server.
  const since = getStanding(source, eventIndex).returns.at(-1)?.since ?? 0;
  const time = snapshot.world.now - (records.eventAt(since)?.at ?? 0);
  const gained = Math.max(...awaited.map(({ decisions }) => decisions.length));
  const hasStalled = time > MAX_CATCH_UP_TIME + gained * MAX_TIME_PER_SLOT;
  return hasStalled ? null : time;
}

export const SANDBOX_SPEED = 0.01;
