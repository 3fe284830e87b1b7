import { isJsonEqual } from '#lib/json';
import type { ClusterSettings } from '../format/index.ts';
import { formatActionCount, judgeAttempt } from './attempt.ts';
import type { Exercise } from './exercise.ts';
import type { RefusedSubmission, SubmittedRun } from './readSubmission.ts';

export type Grade =
  | { readonly verdict: 'solved'; readonly actions: number; readonly par?: number }
  | RefusedSubmission;

export interface GradedRun {
  readonly grade: Grade;
  /**
   * Whether the run is the student's attempt at this exercise. It is false for the untouched
   * homework and for a run of another exercise, because a student's reply may quote those.
   */
  readonly isAttempt: boolean;
}

const ENDS_EARLY = 'the run ends before the exercise starts';
const NO_ATTEMPT = {
  link: 'this is the homework link, not an attempt: after solving it, choose "Hand in"',
  file: 'this is the exercise as it starts, not an attempt',
};

const notSolved = (message: string, isAttempt = true): GradedRun => ({
  grade: { verdict: 'not solved', message },
  isAttempt,
});

/**
 * Grades the events of a submitted recording or link. It uses the goal and rules of the
 * instructor's copy of the exercise, not those in the submission.
 */
export function gradeRun(exercise: Exercise, submitted: SubmittedRun): GradedRun {
  const change = findSetupChange(exercise, submitted);
  if (change !== null) {
    if (submitted.title !== exercise.run.scenario.title)
      return notSolved(
        `the attempt is for "${submitted.title}", not this exercise: ${change}`,
        false,
      );
    return change === ENDS_EARLY
      ? notSolved(change, false)
      : notSolved(`the setup was changed: ${change}`);
  }
  const attempt = submitted.events.slice(exercise.setup.length);
  if (attempt.length === 0) return notSolved(NO_ATTEMPT[submitted.form], false);
  const { actions, hasReachedGoal, forbidden } = judgeAttempt(exercise, attempt);
  if (forbidden !== null) return notSolved(forbidden);
  if (!hasReachedGoal)
    return notSolved(`the goal is not reached after ${formatActionCount(actions)}`, actions > 0);
  const { par } = exercise.challenge;
  return {
    grade: { verdict: 'solved', actions, ...(par !== undefined && { par }) },
    isAttempt: true,
  };
}

/**
 * Describes how a submitted run differs from the exercise's cluster settings or setup events, or
 * returns null if it does not. It compares events rather than scripts, because a recording rewrites
 * its script.
 */
function findSetupChange(
  { run, setup }: Exercise,
  { cluster, events }: SubmittedRun,
): string | null {
  const original = run.scenario.cluster;
  const keys = Object.keys({ ...original, ...cluster }) as (keyof ClusterSettings)[];
  const changed = keys.filter((key) => !isJsonEqual(original[key], cluster[key]));
  if (changed.length > 0) return changed.map((key) => `cluster.${key}`).join(', ');
  const index = setup.findIndex((event, i) => !events[i] || !run.sameEvent(event, events[i]));
  if (index < 0) return null;
  return index < events.length
    ? `event ${index + 1} differs from the exercise's script`
    : ENDS_EARLY;
}
