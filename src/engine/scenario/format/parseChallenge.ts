import { type RawChallenge, TOO_MANY_STEPS } from './challengeSchema.ts';
import { PATH_DEPENDENT_KEYS, type RawCondition } from './conditionSchema.ts';
import { MAX_SOLUTION_STEPS } from './limits.ts';
import { validateNodeNames } from './nodeNames.ts';
import { ParseError } from './parseError.ts';
import { parseSteps } from './parseSteps.ts';
import { isObject } from './primitiveSchemas.ts';
import { convertCondition } from './stepFromJson.ts';
import type { Challenge, ClusterSettings, Step } from './types.ts';
import { unrollScript } from './unroll.ts';
import type { ValueResolver } from './valueResolver.ts';

/**
 * Throws a `ParseError` if a puzzle allows any action other than "drop" and "kill". This runs
 * before schema validation, whose error message would list all the actions that an exercise can
 * allow.
 */
export function checkPuzzleMoves(raw: unknown): void {
  const challenge = isObject(raw) ? raw.challenge : undefined;
  if (!isObject(challenge) || !Array.isArray(challenge.allow)) return;
  const hasOnlyChecklist = challenge.checklist !== undefined && challenge.goal === undefined;
  const otherMove = challenge.allow.findIndex((verb) => verb !== 'drop' && verb !== 'kill');
  if (hasOnlyChecklist && otherMove >= 0)
    throw new ParseError(`/challenge/allow/${otherMove}`, 'a puzzle allows only "drop" and "kill"');
}

/**
 * Validates a scenario's `challenge` and converts it to an exercise (if it has a `goal`) or a
 * puzzle (if it has a `checklist`).
 * @param texts the value resolver that was used for the script, so that the goal can refer to the
 *   script's `{"fill": n}` values
 */
export function parseChallenge(
  { goal, checklist, ...rest }: RawChallenge,
  cluster: ClusterSettings,
  texts: ValueResolver,
  script: readonly Step[],
): Challenge {
  if (goal && !checklist) return parseExercise(goal, rest, cluster, texts, script.length);
  if (checklist && !goal) return parsePuzzle(checklist, rest, cluster, texts, script);
  throw new ParseError(
    '/challenge',
    goal
      ? 'expected either "goal", for an exercise, or "checklist", for a puzzle'
      : 'missing "goal", or "checklist" for a puzzle',
  );
}

type OtherKeys = Omit<RawChallenge, 'goal' | 'checklist'>;

function parsePuzzle(
  rawChecklist: NonNullable<RawChallenge['checklist']>,
  { timers, solution, decoys, explore, ...rest }: OtherKeys,
  cluster: ClusterSettings,
  texts: ValueResolver,
  script: readonly Step[],
): Challenge {
  for (const [key, value] of Object.entries({ timers, solution, decoys, explore }))
    if (value !== undefined)
      throw new ParseError(`/challenge/${key}`, `a puzzle has no "${key}"; that is for exercises`);
  if (script.some(({ verb }) => verb === 'say' || verb === 'ask'))
    throw new ParseError('/script', 'a puzzle has no "say" or "ask" step; use its "summary"');
  validateNodeNames(rawChecklist, 'checklist', '/challenge/checklist', cluster);
  texts.begin(script.length, '/challenge/checklist');
  const checklist = rawChecklist.map(({ text, when }) => ({
    text,
    when: convertCondition(when, texts),
  }));
  // The goal shares the items' objects, because a `sent` condition finds its counter by identity.
  return { goal: { all: checklist.map(({ when }) => when) }, checklist, ...rest };
}

function parseExercise(
  goal: RawCondition,
  { timers, solution, decoys, ...rest }: OtherKeys,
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

/**
 * Whether the model checker can search for this goal. The goal must be either a lone safety
 * violation, or a condition that depends only on a single state and not on the path to it.
 */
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
