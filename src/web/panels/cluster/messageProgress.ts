import type { EventLookup } from '#engine/narration/facts/highlight';
import type { ClusterMessage, ClusterWorld } from '#protocols/api/world';
import type { Micros } from '#simulator/time';
import type { Envelope } from '#simulator/world';

/** A message's progress along its route, from 0 to 1, as a function of virtual time. */
export type ProgressAtTime = (now: Micros) => number;

export type FlightTimes = Pick<Envelope<ClusterMessage>, 'id' | 'sentAt' | 'at'>;

/**
 * Returns how far a message has travelled at the time `now`, from 0 to 1. It applies to a message
 * that is neither held nor delivered manually.
 */
export function getFlightProgress({ sentAt, at }: FlightTimes, now: Micros): number {
  if (at <= sentAt) return now >= at ? 1 : 0;
  return Math.max(0, Math.min(1, (now - sentAt) / (at - sentAt)));
}

/**
 * Returns the position of a message along its route, from 0 to 1, while the user delivers messages
 * manually. Time does not advance then, so each message waits at a fixed position that depends on
 * its id.
 */
export function getParkedProgress({ id }: FlightTimes): number {
  return PARKING_POSITIONS[id % PARKING_POSITIONS.length] ?? 0.5;
}

/** The positions at which messages wait during manual delivery, as fractions of their routes. */
export const PARKING_POSITIONS: readonly number[] = [0.5, 0.32, 0.68, 0.41, 0.59];

/**
 * Returns a function that gives a message's progress along its route at any time from the current
 * event onwards. A held or manually delivered message stays at one position.
 */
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
