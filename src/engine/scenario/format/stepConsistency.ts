import { describeJsonValue, ParseError } from './parseError.ts';
import type { Step, StepArgs, WorkloadCall } from './types.ts';
import { hasVerbTrait, type VerbWith } from './verbTraits.ts';

/**
 * Checks constraints between a step's fields that the schema cannot express. `pointer` locates the
 * step's argument.
 */
export function validateStepConsistency(step: Step, pointer: string): void {
  const problem = findProblem(step);
  if (problem) throw new ParseError(pointer + problem[0], problem[1]);
}

type Problem = readonly [at: string, reason: string];

function findProblem(step: Step): Problem | null {
  if (hasVerbTrait(step.verb, 'link')) {
    const { from, to } = step.arg as StepArgs[VerbWith<'link'>];
    return from === to ? ['/to', 'expected a link between two different processes'] : null;
  }
  switch (step.verb) {
    case 'call':
      return findCallProblem(step.arg, '');
    case 'workload':
      return first(step.arg.calls.map((call, i) => findCallProblem(call, `/calls/${i}`)));
    case 'partition':
      return findDuplicate(step.arg.flat());
    case 'reconfigure':
      return findDuplicate(step.arg.peers);
    case 'ask': {
      const { answer, options, reasons } = step.arg;
      if (reasons && reasons.length !== options.length)
        return ['/reasons', `expected ${options.length} texts, one per option ("" for none)`];
      const last = options.length - 1;
      return options[answer] === undefined
        ? ['/answer', `expected one of the options, or its index, 0 to ${last}`]
        : null;
    }
    default:
      return null;
  }
}

function findCallProblem({ op, value }: WorkloadCall, at: string): Problem | null {
  if (op === 'get') return value === undefined ? null : [`${at}/value`, 'a get takes no value'];
  return value === undefined ? [at, 'missing "value": a put or an append writes one'] : null;
}

function first(problems: readonly (Problem | null)[]): Problem | null {
  return problems.find((problem) => problem !== null) ?? null;
}

function findDuplicate(names: readonly string[]): Problem | null {
  const twice = names.find((name, index) => names.indexOf(name) < index);
  return twice === undefined
    ? null
    : ['', `expected each name once, found ${describeJsonValue(twice)} twice`];
}
