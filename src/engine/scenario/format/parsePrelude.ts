import { decodeOperation, FORMER_CLERKS, isFormerClerk } from '#protocols/shared/kv/operation';
import { MAX_PRELUDE_STEPS } from './limits.ts';
import { ParseError } from './parseError.ts';
import { parseSteps } from './parseSteps.ts';
import type { ClusterSettings, ScriptVerb, Step } from './types.ts';
import { unrollScript } from './unroll.ts';
import { createValueResolver } from './valueResolver.ts';

const VERBS: readonly ScriptVerb[] = ['start', 'propose', 'deliver', 'fire', 'kill', 'restart'];

/**
 * Validates and converts a scenario's prelude (the hidden steps that lead to the run's first
 * state).
 * @throws ParseError if the list has a step that is not allowed in a prelude
 */
export function parsePrelude(raw: readonly unknown[], cluster: ClusterSettings): readonly Step[] {
  const unrolled = unrollScript(raw, '/prelude');
  if (unrolled.length > MAX_PRELUDE_STEPS)
    throw new ParseError('/prelude', `expected at most ${MAX_PRELUDE_STEPS} steps`);
  const steps = parseSteps(unrolled, cluster, createValueResolver());
  for (const [i, step] of steps.entries()) {
    const reason = findStepError(step);
    if (reason) throw new ParseError(unrolled[i]?.pointer ?? '/prelude', reason);
  }
  return steps;
}

function findStepError({ verb, arg, at }: Step): string | null {
  if (!VERBS.includes(verb)) return `a prelude has only these verbs: ${VERBS.join(', ')}`;
  if (at !== undefined) return 'a prelude takes no time, so its steps have no "at"';
  if ((verb === 'kill' || verb === 'restart') && arg.storage === 'lost')
    return 'a server cannot lose its disk in a prelude';
  const request = (verb === 'start' || verb === 'propose') && decodeOperation(arg.value);
  if (!request) return null;
  const { first, last } = FORMER_CLERKS;
  return isFormerClerk(request.clerk) && request.id === 1
    ? null
    : `a request in a prelude must end in one of C${first}.1 to C${last}.1`;
}
