import type { ClusterEvent } from '#protocols/api/world';
import { ImpossibleEvent } from '#simulator/events';
import { msToMicros } from '#simulator/time';
import { MAX_TIME_MS } from '../format/limits.ts';
import type { Run, Snapshot } from '../run.ts';
import { type Deviation, deviationToEvent } from './deviations.ts';
import { findClusterEventError } from './validateEvent.ts';

/**
 * A compact description of a run: its length and the user's actions. All other events follow from
 * the scenario.
 */
export interface RunPath {
  /** The user's actions, sorted by event index. */
  readonly deviations: readonly Deviation[];
  /** The total number of events in the run. */
  readonly length: number;
}

export interface ReplayedEvent {
  /** The number of events in the run before this one. */
  readonly eventIndex: number;
  readonly before: Snapshot;
  readonly event: ClusterEvent;
  readonly after: Snapshot;
}

export interface ReplayEnd {
  /** The number of events that were replayed. */
  readonly eventIndex: number;
  readonly snapshot: Snapshot;
  /** Why the replay ended early; null if it is complete. */
  readonly stopped: string | null;
}

/**
 * The maximum number of events in a run that a link replays. It is the largest history with which
 * the app's performance was measured.
 */
export const MAX_RUN_EVENTS = 1_000_000;

const MAX_TIME = msToMicros(MAX_TIME_MS);

/**
 * Replays a run as a generator, so that callers can do it in chunks. An impossible event ends the
 * replay with a reason instead of throwing.
 * @param advance applies an event and returns the next snapshot. A caller can supply its own to
 *   record the replay in a branch of the run's history.
 */
export function* replayRunPath(
  run: Run,
  { deviations, length }: RunPath,
  advance: (before: Snapshot, event: ClusterEvent) => Snapshot = (before, event) =>
    run.step(before, event).state,
): Generator<ReplayedEvent, ReplayEnd, void> {
  const max = Math.min(length, MAX_RUN_EVENTS);
  let snapshot = run.initial;
  let nth = 0;
  for (let eventIndex = 0; eventIndex < max; eventIndex++) {
    const deviation = deviations[nth]?.eventIndex === eventIndex ? deviations[nth++] : undefined;
    const event = deviation ? deviationToEvent(deviation, snapshot) : run.next(snapshot);
    const error = findEventError(run, event, deviation);
    const after = error ?? attempt(() => advance(snapshot, event as ClusterEvent));
    if (typeof after === 'string') return { eventIndex, snapshot, stopped: after };
    yield { eventIndex, before: snapshot, event: event as ClusterEvent, after };
    snapshot = after;
  }
  const stopped = length > max ? `a run has at most ${MAX_RUN_EVENTS} events` : null;
  return { eventIndex: max, snapshot, stopped };
}

function findEventError(
  run: Run,
  event: ClusterEvent | null,
  deviation?: Deviation,
): string | null {
  if (event === null) return 'nothing more happens by itself here';
  if (event.at > MAX_TIME) return `a run lasts at most ${MAX_TIME_MS} ms`;
  return deviation ? findClusterEventError(deviation.happening, run.scenario.cluster) : null;
}

/** Returns the next snapshot, or an error message. */
function attempt(advance: () => Snapshot): Snapshot | string {
  try {
    return advance();
  } catch (error) {
    if (error instanceof ImpossibleEvent) return error.message;
    throw error;
  }
}

/** Returns the generator's result, or null if it has not finished after `steps` steps. */
export function runGeneratorSteps<R>(work: Generator<unknown, R, void>, steps: number): R | null {
  for (let i = 0; i < steps; i++) {
    const { done, value } = work.next();
    if (done) return value;
  }
  return null;
}

export function runGeneratorToEnd<R>(work: Generator<unknown, R, void>): R {
  for (;;) {
    const { done, value } = work.next();
    if (done) return value;
  }
}
