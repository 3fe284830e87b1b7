import { type RepeatScope, withRepeatContext } from './expression.ts';
import { MAX_SCRIPT_STEPS } from './limits.ts';
import { appendPointer, describeJsonValue, ParseError, parseWithSchema } from './parseError.ts';
import { isObject } from './primitiveSchemas.ts';
import { repeatSchema } from './stepSchemas.ts';
import { spendUnrollBudget, substituteCounters, type UnrollBudget } from './substitute.ts';

/** A script step after `repeat` steps have been expanded, but before it has been validated. */
export interface UnrolledStep {
  readonly raw: unknown;
  /** A JSON pointer to the step's source in the file. */
  readonly pointer: string;
  readonly scope: RepeatScope | null;
}

type Fields = Readonly<Record<string, unknown>>;

const TOO_LONG = `the unrolled script has more than ${MAX_SCRIPT_STEPS} steps`;

/** Returns a script's steps with every `repeat` step expanded. */
export function unrollScript(script: readonly unknown[], pointer: string): readonly UnrolledStep[] {
  if (minStepCount(script) > MAX_SCRIPT_STEPS) throw new ParseError(pointer, TOO_LONG);
  const steps: UnrolledStep[] = [];
  const budget: UnrollBudget = { parts: 0, characters: 0 };
  expand(script, pointer, null);
  return steps;

  function expand(inner: readonly unknown[], at: string, scope: RepeatScope | null): void {
    for (const [index, step] of inner.entries()) {
      const place = appendPointer(at, index);
      if (isObject(step) && Object.hasOwn(step, 'repeat')) expandRepeat(step, place, scope);
      else push(withCounters(step, '', place, scope), place, scope);
    }
  }

  function expandRepeat(step: Fields, place: string, scope: RepeatScope | null): void {
    const { times, as, script: inner } = readRepeat(step, place, scope);
    if (step.at !== undefined) {
      push(
        { at: withCounters(step.at, 'at', appendPointer(place, 'at'), scope), run: 0 },
        place,
        scope,
      );
    }
    for (let value = 0; value < times; value++) {
      spendUnrollBudget(budget, place);
      expand(inner, `${place}/repeat/script`, { name: as, value, outer: scope });
    }
  }

  function readRepeat(step: Fields, place: string, scope: RepeatScope | null) {
    const other = Object.keys(step).find((key) => key !== 'repeat' && key !== 'at');
    if (other !== undefined) {
      throw new ParseError(
        place,
        `expected exactly one verb, found "repeat" and ${describeJsonValue(other)}`,
      );
    }
    const raw = step.repeat;
    const times = isObject(raw) && withCounters(raw.times, 'times', `${place}/repeat/times`, scope);
    const body = isObject(raw) && raw.times !== undefined ? { ...raw, times } : raw;
    return withRepeatContext(scope, () => parseWithSchema(repeatSchema, body, `${place}/repeat`));
  }

  function withCounters(
    node: unknown,
    key: string,
    place: string,
    scope: RepeatScope | null,
  ): unknown {
    return scope
      ? withRepeatContext(scope, () => substituteCounters(node, key, place, scope, budget))
      : node;
  }

  function push(raw: unknown, place: string, scope: RepeatScope | null): void {
    if (steps.length >= MAX_SCRIPT_STEPS) throw new ParseError(place, TOO_LONG);
    steps.push({ raw, pointer: place, scope });
  }
}

/**
 * Returns a lower bound on the number of steps that a script expands to. It takes only one pass, so
 * huge repeats are rejected before anything is built.
 */
function minStepCount(script: unknown): number {
  if (!Array.isArray(script)) return 0;
  return script.reduce<number>((sum, step) => {
    if (!isObject(step) || !isObject(step.repeat)) return sum + 1;
    const { times, script: inner } = step.repeat;
    return sum + (typeof times === 'number' ? times * minStepCount(inner) : 0);
  }, 0);
}
