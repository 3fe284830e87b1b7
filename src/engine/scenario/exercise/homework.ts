import * as v from 'valibot';
import type { Scenario, Step } from '../format';
import { createRun } from '../run';
import type { EncodedLink } from '../sharing/link/codec';
import { encodeSharedRun } from '../sharing/link/sharedRun';
import { type Recording, recordAsScenario } from '../sharing/record/recordAsScenario';
import { type RunPath, replayRunPath, runGeneratorToEnd } from '../sharing/replay';

/** The exercise without anything that gives the answer away: solution, decoys and notes. */
export function toHomework(scenario: Scenario): Scenario {
  if (!scenario.challenge) return scenario;
  const { solution: _solution, decoys: _decoys, ...challenge } = scenario.challenge;
  return { ...scenario, script: scenario.script.map(withoutNotes), challenge };
}

function withoutNotes(step: Step): Step {
  if (step.verb === 'note') return { ...step, arg: { text: '' } };
  if (step.verb !== 'say') return step;
  const { notes: _notes, ...arg } = step.arg;
  return { ...step, arg };
}

/** Drops what comes after `length` events, such as actions that were undone. */
export const truncatePath = ({ deviations }: RunPath, length: number): RunPath => ({
  deviations: deviations.filter(({ eventIndex }) => eventIndex < length),
  length,
});

/** Contains the scenario itself, because a bundled scenario's id would bring the solution along. */
export function encodeHomeworkLink(original: Scenario, path: RunPath): Promise<EncodedLink> {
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
