import type { ClusterEvent } from '#protocols/api/world';
import type { Challenge, Step } from '../format/index.ts';
import { createRun, type Run, type Snapshot } from '../run.ts';
import { isPuzzle } from '../runKinds.ts';
import type { ScriptFailure } from '../scriptRunner.ts';

/**
 * A task for a student: a scenario's challenge, together with the point of the run at which the
 * student takes over.
 */
export interface Exercise {
  readonly challenge: Challenge;
  readonly run: Run;
  /** The events of the scenario's script, which set up the exercise. */
  readonly setup: readonly ClusterEvent[];
  /** The snapshot after the `setup` events, at which the student takes over. */
  readonly start: Snapshot;
}

/**
 * The maximum number of events in an exercise's script, and in each attempt at it, so that grading
 * stays quick.
 */
export const MAX_EXERCISE_EVENTS = 50_000;

/**
 * Plays the run's script and returns the exercise that starts where the script ends. Returns null
 * if the scenario has no challenge, or is a puzzle.
 */
export function createExercise(run: Run): Exercise | null {
  const { challenge } = run.scenario;
  if (!challenge || isPuzzle(run.scenario)) return null;
  const { events, end } = playScript(run);
  return { challenge, run, setup: events, start: end };
}

export interface PlayedSteps {
  readonly events: readonly ClusterEvent[];
  /**
   * Why the steps could not be played to the end, or null if they could. The failure's step index
   * counts from the first of the given steps, not from the start of the script.
   */
  readonly failure: ScriptFailure | null;
}

/**
 * Plays the steps of a solution or a decoy (a tempting wrong solution) from the start of the
 * exercise.
 */
export function playSteps({ run, setup }: Exercise, steps: readonly Step[]): PlayedSteps {
  // A `never` step applies only to the end of the script.
  const script = run.scenario.script.filter(({ verb }) => verb !== 'never');
  const extended = createRun({ ...run.scenario, script: [...script, ...steps] });
  const { events, end } = playScript(extended);
  const failure = findScriptFailure(extended, end);
  return {
    events: events.slice(setup.length),
    failure: failure && { ...failure, step: failure.step - script.length },
  };
}

export function playScript(run: Run): { events: ClusterEvent[]; end: Snapshot } {
  const events: ClusterEvent[] = [];
  let end = run.initial;
  while (!run.isFinished(end) && events.length < MAX_EXERCISE_EVENTS) {
    const event = run.next(end);
    if (!event) break;
    events.push(event);
    end = run.step(end, event).state;
  }
  return { events, end };
}

/** Returns the reason why the script did not reach its end, or null if it did. */
export function findScriptFailure(run: Run, end: Snapshot): ScriptFailure | null {
  if (run.isFinished(end)) return end.cue.failure;
  return { step: end.cue.step, message: `does not end within ${MAX_EXERCISE_EVENTS} events` };
}
