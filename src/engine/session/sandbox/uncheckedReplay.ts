import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import type { Micros } from '#simulator/time';
import { createRunTraceBuilder, type RunTrace } from '../../history/runTrace.ts';
import { recordFacts } from '../../safety/recordFacts.ts';
import type { Run, Snapshot } from '../../scenario/run.ts';

export interface ReplayPosition {
  readonly snapshot: Snapshot;
  readonly eventIndex: number;
  readonly at: Micros;
}

/**
 * A replay of a run that skips the safety checks. Statistics do not need the checks, which would be
 * most of the work.
 */
export interface Replay {
  getPosition(): ReplayPosition;
  getTrace(): RunTrace;
  apply(event: ClusterEvent): ClusterOutcome;
  /** Applies the next message or timer. Returns null if none is due by `deadline`. */
  applyNext(deadline: Micros): ClusterOutcome | null;
}

export function createReplay(run: Run): Replay {
  const kernel = getClusterKernel(run.scenario.cluster);
  const trace = createRunTraceBuilder(run);
  let snapshot = run.initial;
  let eventIndex = 0;

  function apply(event: ClusterEvent): ClusterOutcome {
    const before = snapshot.world;
    const { world, outcome } = kernel.step(before, event);
    const facts = recordFacts(snapshot.facts, { before, event, outcome, after: world });
    snapshot = { ...snapshot, world, facts };
    eventIndex++;
    trace.append(eventIndex, event, outcome, snapshot);
    return outcome;
  }

  return {
    getPosition: () => ({ snapshot, eventIndex, at: snapshot.world.now }),
    getTrace: () => trace.snapshot(),
    apply,
    applyNext(deadline) {
      const due = kernel.next(snapshot.world);
      return due && due.at <= deadline ? apply(due) : null;
    },
  };
}
