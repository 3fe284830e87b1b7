/*
 * Searches for a puzzle's solutions by trying every combination of its faults.
 *
 * The web page checks the puzzle's goal when the run has nothing left to play. Finding that point
 * requires the code in `narration`, which this layer cannot import. The search therefore checks the
 * goal at a fixed time, long after the last fault.
 */

import type { ClusterEvent } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import { microsToMs, msToMicros } from '#simulator/time';
import { playScript } from '../exercise/exercise.ts';
import type { Run, Snapshot } from '../run.ts';
import type { Deviation, UntimedClusterEvent } from '../sharing/deviations.ts';

/** The time limits of the search for a puzzle's solutions, in milliseconds of virtual time. */
export interface TimeBounds {
  /** The latest time at which the search tries a fault. */
  readonly withinMs: number;
  /**
   * The time at which each run is checked against the goal. A run is checked earlier if nothing is
   * left to happen.
   */
  readonly horizonMs: number;
}

/**
 * The default time after the script's end during which the search tries faults. It is shorter with
 * a leader, because heartbeats never end and each is another message to try dropping.
 */
const FAULT_WINDOW_MS = { withLeader: 100, withoutLeader: 1000 };
/** The time that a run gets to recover from its last fault. */
const RECOVERY_MS = 2000;
/**
 * The maximum number of events in one searched run. It cuts off a run that floods the network long
 * before its time limit.
 */
const MAX_EVENTS = 50_000;

/**
 * Returns the time limits for searching a puzzle: until when faults are tried, and when each run is
 * checked against the goal.
 * @param chosenWithinMs replaces the default time until which faults are tried
 */
export function getTimeBounds(run: Run, chosenWithinMs?: number): TimeBounds {
  const scriptMs = Math.ceil(microsToMs(playScript(run).end.world.now));
  const { hasLeader } = getProtocol(run.scenario.cluster.protocol);
  const withinMs =
    chosenWithinMs ?? scriptMs + FAULT_WINDOW_MS[hasLeader ? 'withLeader' : 'withoutLeader'];
  return { withinMs, horizonMs: Math.max(withinMs, scriptMs) + RECOVERY_MS };
}

/** One run that the puzzle search tries, defined by its combination of faults. */
export interface PuzzleRun {
  /** The run's faults, oldest first. */
  readonly faults: readonly Deviation[];
  /**
   * Simulates the rest of the run and returns the snapshot in which the goal is checked. It is a
   * function so that a caller that samples the runs simulates only those that it picks.
   */
  playToHorizon(): Snapshot;
}

interface Position {
  readonly snapshot: Snapshot;
  readonly eventIndex: number;
  /**
   * The servers that the search tries to crash at this point. Crashing any other server here has
   * the same effect as a crash that is tried at another point.
   */
  readonly crashable: readonly Address[];
}

/**
 * Yields every run of a puzzle with up to `maxFaults` faults, beginning with the run that has none.
 * Any message may be dropped when it is due, even one that the timeline does not show. A server may
 * crash at the start, or just after one of its own events.
 */
export function* searchPuzzle(
  run: Run,
  maxFaults: number,
  { withinMs, horizonMs }: TimeBounds,
): Generator<PuzzleRun> {
  const allow = run.scenario.challenge?.allow ?? [];

  function getNext({ snapshot, eventIndex }: Position, untilMs: number): ClusterEvent | null {
    const next = eventIndex < MAX_EVENTS ? run.next(snapshot) : null;
    return next && next.at <= msToMicros(untilMs) ? next : null;
  }

  function advance({ snapshot, eventIndex }: Position, event: ClusterEvent): Position {
    // Safety is checked too, since an item may be about a violation.
    const { state, record } = run.step(snapshot, event);
    const crashable = record.node === null ? [] : [record.node];
    return { snapshot: state, eventIndex: eventIndex + 1, crashable };
  }

  function playToHorizon(start: Position): Snapshot {
    let position = start;
    for (let next = getNext(position, horizonMs); next; next = getNext(position, horizonMs))
      position = advance(position, next);
    return position.snapshot;
  }

  function listFaults({ snapshot, crashable }: Position, next: ClusterEvent | null) {
    const faults: UntimedClusterEvent[] = [];
    if (allow.includes('kill'))
      for (const { address, status } of snapshot.world.nodes)
        if (status !== 'crashed' && crashable.includes(address))
          faults.push({ type: 'crash', node: address });
    if (allow.includes('drop') && next?.type === 'deliver')
      faults.push({ type: 'drop', wire: next.wire });
    return faults;
  }

  function applyFault(position: Position, fault: UntimedClusterEvent): Position {
    const after = advance(position, { ...fault, at: position.snapshot.world.now } as ClusterEvent);
    // Crashes at one moment are tried in one order only.
    const crashable = position.crashable.filter(
      (one) => fault.type === 'crash' && one > fault.node,
    );
    return { ...after, crashable };
  }

  function* search(start: Position, faults: readonly Deviation[]): Generator<PuzzleRun> {
    yield { faults, playToHorizon: () => playToHorizon(start) };
    if (faults.length === maxFaults) return;
    for (let position: Position | null = start; position;) {
      const next: ClusterEvent | null = getNext(position, withinMs);
      for (const happening of listFaults(position, next)) {
        const deviation = { eventIndex: position.eventIndex, late: 0, happening };
        yield* search(applyFault(position, happening), [...faults, deviation]);
      }
      position = next && advance(position, next);
    }
  }

  const servers = run.initial.world.nodes.map(({ address }) => address);
  yield* search({ snapshot: run.initial, eventIndex: 0, crashable: servers }, []);
}
