import * as v from 'valibot';
import type { Scenario, Step } from '../format/index.ts';
import type { Challenge } from '../format/types.ts';
import { createRun } from '../run.ts';
import type { EncodedLink } from '../sharing/link/codec.ts';
import { encodeSharedRun } from '../sharing/link/sharedRun.ts';
import { type Recording, recordAsScenario } from '../sharing/record/recordAsScenario.ts';
import { type RunPath, replayRunPath, runGeneratorToEnd } from '../sharing/replay.ts';

/**
 * Returns the version of an exercise to hand out to students, without anything that gives the
 * answer away. A scenario without a challenge is returned unchanged.
 */
export const toHomework = (scenario: Scenario): Scenario =>
  scenario.challenge ? withoutPrivateParts(scenario) : scenario;

/**
 * Caches the results of `withoutPrivateParts`, so that it always returns the same object for a
 * scenario. This matters because the slides of a playlist belong to one run only if they share the
 * scenario object.
 */
const publicScenarios = new WeakMap<Scenario, Scenario>();

/**
 * Returns the scenario without its solution, decoys (tempting wrong solutions) and speaker notes.
 * Returns the same object if it has none of these.
 */
export function withoutPrivateParts(scenario: Scenario): Scenario {
  const known = publicScenarios.get(scenario);
  if (known) return known;
  const script = scenario.script.map(withoutNotes);
  const challenge = scenario.challenge && withoutSolution(scenario.challenge);
  const isSame =
    challenge === scenario.challenge && script.every((step, i) => step === scenario.script[i]);
  const result = isSame ? scenario : { ...scenario, script, ...(challenge && { challenge }) };
  publicScenarios.set(scenario, result);
  return result;
}

function withoutSolution(challenge: Challenge): Challenge {
  const { solution, decoys, ...rest } = challenge;
  return solution || decoys ? rest : challenge;
}

function withoutNotes(step: Step): Step {
  if (step.verb === 'note') return step.arg ? { ...step, arg: '' } : step;
  if (step.verb !== 'say') return step;
  const { notes, ...arg } = step.arg;
  return notes ? { ...step, arg } : step;
}

/**
 * Shortens a run's path to `length` events, dropping any later actions, such as those that were
 * undone.
 */
export const truncatePath = ({ deviations }: RunPath, length: number): RunPath => ({
  deviations: deviations.filter(({ eventIndex }) => eventIndex < length),
  length,
});

/**
 * Encodes a link to an exercise without its solution. The link contains the whole scenario rather
 * than an id, because the id of a bundled scenario would load the solution too.
 */
export function encodeHomeworkLink(original: Scenario, path: RunPath): EncodedLink {
  const scenario = toHomework(original);
  const { snapshot } = runGeneratorToEnd(
    replayRunPath(createRun(scenario, { lenient: true }), path),
  );
  return encodeSharedRun(
    { scenario, origin: null, path, cursor: path.length, snapshot, selection: null },
    v.null(),
  );
}

export const recordAttempt = (scenario: Scenario, path: RunPath): Recording =>
  runGeneratorToEnd(recordAsScenario(createRun(toHomework(scenario), { lenient: true }), path));
