import type { ExploreRequest, SearchTarget } from '../explore/types.ts';
import type { ActionVerb, Condition } from '../format/index.ts';
import type { Exercise } from './exercise.ts';

/**
 * Returns a model-checker request that looks for the shortest solution to an exercise. It tries
 * every order of deliveries from the exercise's start, using each allowed kind of fault at most
 * once.
 */
export function createExploreRequest({ run, start, challenge }: Exercise): ExploreRequest {
  const once = (verb: ActionVerb) => (challenge.allow.includes(verb) ? 1 : 0);
  const bounds = {
    timeouts: start.world.delivery === 'auto' ? 1 : once('fire'),
    crashes: once('kill'),
    duplications: once('duplicate'),
    seconds: 60,
  };
  const aim = toSearchTarget(challenge.goal);
  return { scenario: run.scenario, snapshot: start, bounds, aim, shortest: true };
}

function toSearchTarget(goal: Condition): SearchTarget {
  if (goal.violated !== undefined) return { kind: 'violation', property: goal.violated };
  return goal.safe === false ? { kind: 'violation' } : { kind: 'goal', condition: goal };
}
