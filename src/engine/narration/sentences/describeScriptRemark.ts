import type { Scenario, ScriptVerb } from '../../scenario/format/index.ts';
import type { ScriptFailure } from '../../scenario/scriptRunner.ts';

/**
 * The reasons shown to the user when a script's check fails, by the script's verb. They replace the
 * more technical messages meant for script authors.
 */
const REASONS: Partial<Record<ScriptVerb, string>> = {
  say: 'this caption no longer matches the run',
  expect: 'an expectation does not hold',
  until: 'the condition it waits for never became true',
  never: 'a condition that it forbids became true',
};

/** Returns one sentence that says why the run deviates from its script. */
export function describeScriptRemark(
  { script }: Scenario,
  { step, message }: ScriptFailure,
): string {
  const verb = script[step]?.verb;
  return `The run differs from the script: ${(verb && REASONS[verb]) ?? message}.`;
}
