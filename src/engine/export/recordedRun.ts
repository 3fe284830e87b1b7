import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import type { Scenario } from '../scenario/format/index.ts';
import type { Snapshot } from '../scenario/run.ts';

export interface RecordedStep {
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
  readonly after: Snapshot;
}

/**
 * A finished run with all its steps, which is the input of every export. The web app builds it from
 * a branch of the run's history, and the CLI builds it by playing a scenario.
 */
export interface RecordedRun {
  readonly scenario: Scenario;
  readonly initial: Snapshot;
  readonly steps: readonly RecordedStep[];
}

/** A step plus the snapshot before it, which is needed to describe the step. */
export interface StepWithBefore extends RecordedStep {
  readonly before: Snapshot;
}

/**
 * Describes a step in one sentence. Supplied by the caller, so that exports do not depend on the
 * narrator.
 */
export type StepDescriber = (step: StepWithBefore) => string;

export function getFinalSnapshot({ initial, steps }: RecordedRun): Snapshot {
  return steps.at(-1)?.after ?? initial;
}

export function* iterateSteps({
  initial,
  steps,
}: RecordedRun): Generator<StepWithBefore, void, void> {
  let before = initial;
  for (const step of steps) {
    yield { before, ...step };
    before = step.after;
  }
}
