import { isJsonEqual } from '../../lib/json';
import type { ClusterSettings } from '../format';
import { formatActionCount, judgeAttempt } from './attempt';
import type { Exercise } from './exercise';
import { type RefusedSubmission, readSubmission, type SubmittedRun } from './readSubmission';

export type Grade =
  | { readonly verdict: 'solved'; readonly actions: number; readonly par?: number }
  | RefusedSubmission;

/** Judges the events of a recording or a link by the instructor's own goal and rules. */
export async function gradeSubmission(exercise: Exercise, text: string): Promise<Grade> {
  const submitted = await readSubmission(text, exercise.run.scenario);
  if ('verdict' in submitted) return submitted;
  const change = findSetupChange(exercise, submitted);
  if (change !== null) return { verdict: 'not solved', message: change };
  const attempt = submitted.events.slice(exercise.setup.length);
  const { actions, hasReachedGoal, forbidden } = judgeAttempt(exercise, attempt);
  const { par } = exercise.challenge;
  if (forbidden !== null) return { verdict: 'not solved', message: forbidden };
  return hasReachedGoal
    ? { verdict: 'solved', actions, ...(par !== undefined && { par }) }
    : {
        verdict: 'not solved',
        message: `the goal is not reached after ${formatActionCount(actions)}`,
      };
}

/** Compares events rather than scripts, because a recording rewrites its script. */
function findSetupChange(
  { run, setup }: Exercise,
  { cluster, events }: SubmittedRun,
): string | null {
  const original = run.scenario.cluster;
  const keys = Object.keys({ ...original, ...cluster }) as (keyof ClusterSettings)[];
  const changed = keys.filter((key) => !isJsonEqual(original[key], cluster[key]));
  if (changed.length > 0)
    return `the setup was changed: ${changed.map((key) => `cluster.${key}`).join(', ')}`;
  const index = setup.findIndex((event, i) => !events[i] || !run.sameEvent(event, events[i]));
  if (index < 0) return null;
  return index < events.length
    ? `the setup was changed: event ${index + 1} differs from the exercise's script`
    : 'the run ends before the exercise starts';
}
