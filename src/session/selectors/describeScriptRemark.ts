import type { Scenario, ScriptVerb } from '../../scenario/format';
import type { ScriptFailure } from '../../scenario/scriptRunner';

/** Replaces the raw failure messages of checking steps, which are meant for script authors. */
const REASONS: Partial<Record<ScriptVerb, string>> = {
  say: 'what it says here is not so',
  expect: 'what it expects here is not so',
  until: 'what it waits for did not come',
  never: 'something happened that it rules out',
};

/** One sentence on why the run deviates from its script. */
export function describeScriptRemark(
  { script }: Scenario,
  { step, message }: ScriptFailure,
): string {
  const verb = script[step]?.verb;
  return `The scenario did not go as written: ${(verb && REASONS[verb]) ?? message}.`;
}
