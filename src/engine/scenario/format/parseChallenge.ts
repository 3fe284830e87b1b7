import { type RawChallenge, TOO_MANY_STEPS } from './challengeSchema';
import { PATH_DEPENDENT_KEYS, type RawCondition } from './conditionSchema';
import { MAX_SOLUTION_STEPS } from './limits';
import { validateNodeNames } from './nodeNames';
import { ParseError } from './parseError';
import { parseSteps } from './parseSteps';
import { convertCondition } from './stepFromJson';
import type { Challenge, ClusterSettings, Step } from './types';
import { unrollScript } from './unroll';
import type { ValueResolver } from './valueResolver';

/** @param texts the script's resolver, so that the goal can refer to the script's fills */
export function parseChallenge(
  { goal, timers, solution, decoys, ...rest }: RawChallenge,
  cluster: ClusterSettings,
  texts: ValueResolver,
  scriptLength: number,
): Challenge {
  if (rest.explore && (solution || rest.par))
    throw new ParseError(
      `/challenge/${solution ? 'solution' : 'par'}`,
      'an exercise with "explore" has no solution and no par',
    );
  if (rest.explore && !isSearchable(goal))
    throw new ParseError(
      '/challenge/goal',
      'with "explore", expected {"violated": …}, {"safe": false}, or a condition without sent, waited, safe and violated',
    );
  validateNodeNames(goal, 'goal', '/challenge/goal', cluster);
  validateNodeNames(timers, 'timers', '/challenge/timers', cluster);
  const onPath = timers?.findIndex(({ when }) => when && dependsOnPath(when)) ?? -1;
  if (onPath >= 0)
    throw new ParseError(
      `/challenge/timers/${onPath}/when`,
      'expected a condition without sent, waited, safe and violated',
    );
  if (timers && !rest.allow.includes('fire'))
    throw new ParseError('/challenge/timers', 'expected "fire" in "allow"');
  texts.begin(scriptLength, '/challenge/goal');

  function parse(raw: readonly unknown[], pointer: string): Step[] {
    const steps = unrollScript(raw, pointer);
    if (steps.length > MAX_SOLUTION_STEPS) throw new ParseError(pointer, TOO_MANY_STEPS);
    return parseSteps(steps, cluster, texts, scriptLength);
  }

  return {
    goal: convertCondition(goal, texts),
    ...rest,
    ...(timers && {
      timers: timers.map(({ when, ...timer }) => ({
        ...timer,
        ...(when && { when: convertCondition(when, texts) }),
      })),
    }),
    ...(solution && { solution: parse(solution, '/challenge/solution') }),
    ...(decoys && { decoys: decoys.map((decoy, i) => parse(decoy, `/challenge/decoys/${i}`)) }),
  };
}

/** A search looks at single states, not at the path to them. It can also check properties. */
function isSearchable(goal: RawCondition): boolean {
  const isViolation = goal.violated !== undefined || goal.safe === false;
  return isViolation ? Object.keys(goal).length === 1 : !dependsOnPath(goal);
}

function dependsOnPath({ all = [], any = [], not, ...own }: RawCondition): boolean {
  return (
    PATH_DEPENDENT_KEYS.some((key) => key in own) ||
    [...all, ...any, ...(not ? [not] : [])].some(dependsOnPath)
  );
}
