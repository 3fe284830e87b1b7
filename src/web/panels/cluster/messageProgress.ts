import type { EventLookup } from '#engine/narration/facts/highlight';
import type { ClusterMessage, ClusterWorld } from '#protocols/api/world';
import type { Micros } from '#simulator/time';
import type { Envelope } from '#simulator/world';

/** A message's progress along its route, from 0 to 1, as a function of virtual time. */
export type ProgressAtTime = (now: Micros) => number;

export type FlightTimes = Pick<Envelope<ClusterMessage>, 'id' | 'sentAt' | 'at'>;

/** The progress of a message that is neither held nor delivered manually. */
export function getFlightProgress({ sentAt, at }: FlightTimes, now: Micros): number {
  if (at <= sentAt) return now >= at ? 1 : 0;
  return Math.max(0, Math.min(1, (now - sentAt) / (at - sentAt)));
}

/**
 * With manual delivery time does not advance, so each message waits at a fixed position chosen by
 * its id.
 */
export function getParkedProgress({ id }: FlightTimes): number {
  return PARKING_POSITIONS[id % PARKING_POSITIONS.length] ?? 0.5;
}

/** Fractions of the route at which messages wait. */
export const PARKING_POSITIONS: readonly number[] = [0.5, 0.32, 0.68, 0.41, 0.59];

/** How an in-flight or held message moves from the cursor onwards. */
export function createProgressAtTime(
  envelope: FlightTimes,
  world: ClusterWorld,
  eventIndex: number,
  eventAt: EventLookup,
): ProgressAtTime {
  if (world.delivery === 'manual') return () => getParkedProgress(envelope);
  if (!world.held.some(({ id }) => id === envelope.id))
    return (now) => getFlightProgress(envelope, now);
  const progress = findProgressWhenHeld(envelope, eventIndex, eventAt) ?? 0.5;
  return () => progress;
}

/**
 * The message's progress at the time it was held, or null if it is not held at this event index.
 */
export function findProgressWhenHeld(
  envelope: FlightTimes,
  eventIndex: number,
  eventAt: EventLookup,
): number | null {
  for (let at = eventIndex; at > 0; at--) {
    const event = eventAt(at);
    if (!event || event.at < envelope.sentAt) return null;
    if (!('wire' in event) || event.wire !== envelope.id) continue;
    if (event.type === 'hold') return getFlightProgress(envelope, event.at);
    if (event.type === 'release') return null;
  }
  return null;
}
