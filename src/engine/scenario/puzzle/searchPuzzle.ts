/*
 * Tries every combination of a puzzle's faults. The page judges a run where it rests, which takes the
 * narration to find. The search judges it at a fixed time instead, long after its last fault.
 */

import type { ClusterEvent } from '#protocols/api/world';
import { getProtocol } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import { microsToMs, msToMicros } from '#simulator/time';
import { playScript } from '../exercise/exercise.ts';
import type { Run, Snapshot } from '../run.ts';
import type { Deviation, UntimedClusterEvent } from '../sharing/deviations.ts';

/** In milliseconds of virtual time. */
export interface TimeBounds {
  /** Later faults are not tried. */
  readonly withinMs: number;
  /** Each run is judged at this time, or earlier if nothing is left to happen. */
  readonly horizonMs: number;
}

/** How long after the script faults are tried by default. A leader's heartbeats never end, and each is a message to drop. */
const FAULT_WINDOW_MS = { withLeader: 100, withoutLeader: 1000 };
/** The time that a run gets to recover from its last fault. */
const RECOVERY_MS = 2000;
/** Ends a run that floods the network long before its horizon. */
const MAX_EVENTS = 50_000;

/** @param chosenWithinMs replaces the default time for faults */
export function getTimeBounds(run: Run, chosenWithinMs?: number): TimeBounds {
  const scriptMs = Math.ceil(microsToMs(playScript(run).end.world.now));
  const { hasLeader } = getProtocol(run.scenario.cluster.protocol);
  const withinMs =
    chosenWithinMs ?? scriptMs + FAULT_WINDOW_MS[hasLeader ? 'withLeader' : 'withoutLeader'];
  return { withinMs, horizonMs: Math.max(withinMs, scriptMs) + RECOVERY_MS };
}

/** One combination of faults. */
export interface PuzzleRun {
  /** Oldest first. */
  readonly faults: readonly Deviation[];
  /** Simulates the rest of the run, so a caller that samples the runs pays only for those it takes. */
  playToHorizon(): Snapshot;
}

interface Position {
  readonly snapshot: Snapshot;
  readonly eventIndex: number;
  /** The servers whose crash is tried here. A crash at any other moment has the same effect as one of these. */
  readonly crashable: readonly Address[];
}

/**
 * Every run with up to so many faults, beginning with the one that has none. A message may be dropped
 * as it is due, whether or not the page draws it. A server may crash at the start, or just after one of its own events.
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
