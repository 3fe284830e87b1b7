import type { ClusterCall, ClusterEvent } from '#protocols/api/world';
import type { UntimedEvent } from '#simulator/events';
import type { Micros } from '#simulator/time';
import type { Run, Snapshot } from '../run.ts';

export type UntimedClusterEvent = UntimedEvent<ClusterCall>;

/**
 * A user action that replaced the event the run would have produced. A scenario plus its deviations
 * determines a run.
 */
export interface Deviation {
  /** The number of events in the run before this action. */
  readonly eventIndex: number;
  /** Time since the previous event. */
  readonly late: Micros;
  readonly happening: UntimedClusterEvent;
}

/**
 * Returns `event` as a deviation (a user action that replaces the run's own next event). Returns
 * null if `event` is what the run would have done anyway.
 * @param expected the run's own next event, if the caller already has it
 */
export function findDeviation(
  run: Run,
  before: Snapshot,
  event: ClusterEvent,
  eventIndex: number,
  expected = run.next(before),
): Deviation | null {
  if (expected && run.sameEvent(expected, event)) return null;
  const { at, ...happening } = event;
  return { eventIndex, late: at - before.world.now, happening: happening as UntimedClusterEvent };
}

export function deviationToEvent({ late, happening }: Deviation, before: Snapshot): ClusterEvent {
  return { at: before.world.now + late, ...happening } as ClusterEvent;
}
