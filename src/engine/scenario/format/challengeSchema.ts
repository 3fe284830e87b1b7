import * as v from 'valibot';
import { condition } from './conditionSchema.ts';
import { MAX_DECOYS, MAX_HINTS, MAX_OFFERED_TIMERS, MAX_SOLUTION_STEPS } from './limits.ts';
import {
  name,
  object,
  optional,
  process,
  proseSchema,
  title,
  wholeNumber,
} from './primitiveSchemas.ts';
import { described, SCRIPT_VERBS } from './stepSchemas.ts';
import { hasVerbTrait } from './verbTraits.ts';

const ACTION_VERBS = SCRIPT_VERBS.filter((verb) => !hasVerbTrait(verb, 'passive'));

const allow = v.pipe(
  v.array(
    v.picklist(ACTION_VERBS, `expected an action: ${ACTION_VERBS.join(', ')}`),
    'expected a list of actions, such as ["drop", "kill"]',
  ),
  v.minLength(1, 'expected at least one action'),
  v.check((verbs) => new Set(verbs).size === verbs.length, 'expected each action once'),
);

const hints = v.pipe(
  v.array(proseSchema, 'expected a list of texts'),
  v.maxLength(MAX_HINTS, `expected at most ${MAX_HINTS} hints`),
);

const timers = v.pipe(
  v.array(
    object({
      peer: process,
      timer: name,
      label: described(name, 'The text of the button, such as "S1 times out".'),
      when: optional(described(condition, 'The button is shown only while this holds.')),
    }),
    'expected a list of timers',
  ),
  v.maxLength(MAX_OFFERED_TIMERS, `expected at most ${MAX_OFFERED_TIMERS} timers`),
);

const ONE_TO_THREE = 'expected a list of one to three items';

const checklist = v.pipe(
  v.array(
    object({
      text: described(title, 'What the player must bring about, such as "pear is chosen".'),
      when: condition,
    }),
    ONE_TO_THREE,
  ),
  v.minLength(1, ONE_TO_THREE),
  v.maxLength(3, ONE_TO_THREE),
);

export const TOO_MANY_STEPS = `expected at most ${MAX_SOLUTION_STEPS} steps`;

export function createChallengeSchema<const S extends v.GenericSchema>(step: S) {
  const steps = v.pipe(
    v.array(step, 'expected a list of steps'),
    v.maxLength(MAX_SOLUTION_STEPS, TOO_MANY_STEPS),
  );
  const decoys = v.pipe(
    v.array(steps, 'expected a list of scripts'),
    v.maxLength(MAX_DECOYS, `expected at most ${MAX_DECOYS} decoys`),
  );
  const par = wholeNumber(1, MAX_SOLUTION_STEPS, `a number of actions, 1 to ${MAX_SOLUTION_STEPS}`);
  return described(
    object({
      goal: optional(
        described(
          condition,
          'Makes it an exercise: the condition that the student must reach. Checked after every event.',
        ),
      ),
      checklist: optional(
        described(checklist, 'Makes it a puzzle: what must all hold where the run rests.'),
      ),
      allow: described(allow, 'The actions that the student may use.'),
      timers: optional(
        described(timers, 'The timers that get a button; default: all. Grading ignores it.'),
      ),
      par: optional(
        described(par, 'The number of actions in the solution; in a puzzle, the fewest faults.'),
      ),
      hints: optional(described(hints, 'Revealed one at a time.')),
      solution: optional(described(steps, 'Steps that reach the goal at par.')),
      decoys: optional(
        described(decoys, 'Plausible wrong attempts, which must not reach the goal.'),
      ),
      after: optional(described(proseSchema, 'What was learned, shown with the verdict.')),
      explore: optional(
        described(
          v.boolean('expected true or false'),
          'Asks whether the goal can be reached at all; Explore answers. No par or solution.',
        ),
      ),
    }),
    'With goal, an exercise that starts where the script ends. With checklist, a puzzle that is played on the finished run.',
  );
}

export type RawChallenge = v.InferOutput<ReturnType<typeof createChallengeSchema<v.UnknownSchema>>>;
