import { resolveBugIds } from '../bugCatalogue.ts';
import { describeUnknownWord } from './didYouMean.ts';
import { withRepeatContext } from './expression.ts';
import { validateNodeNames } from './nodeNames.ts';
import { appendPointer, describeJsonValue, ParseError, parseWithSchema } from './parseError.ts';
import { fineMs, isObject } from './primitiveSchemas.ts';
import { validateStepConsistency } from './stepConsistency.ts';
import { stepFromJson } from './stepFromJson.ts';
import { firstSchema, SCRIPT_VERBS, stepArgSchemas } from './stepSchemas.ts';
import { createTimeOrderCheck } from './timeOrderCheck.ts';
import type { ClusterSettings, ScriptVerb, Step } from './types.ts';
import type { UnrolledStep } from './unroll.ts';
import type { ValueResolver } from './valueResolver.ts';

/**
 * Validates the steps of a script whose `repeat` steps have been expanded, and converts each to a
 * `{ verb, arg }` object.
 */
export function parseSteps(
  steps: readonly UnrolledStep[],
  cluster: ClusterSettings,
  texts: ValueResolver,
  firstIndex = 0,
): Step[] {
  const checkTime = createTimeOrderCheck();
  return steps.map(({ raw, pointer, scope }, index) => {
    texts.begin(firstIndex + index, pointer);
    return withRepeatContext(scope, () => {
      const step = parseStep(raw, pointer, cluster, texts);
      checkTime(step, pointer);
      return withBugIds(step, cluster);
    });
  });
}

/**
 * Replaces the bug aliases in a `broken` step with bug ids. A script may name a bug by any alias,
 * but runs use its id.
 */
function withBugIds(step: Step, { protocol }: ClusterSettings): Step {
  return step.verb === 'broken' ? { ...step, arg: resolveBugIds(protocol, step.arg) } : step;
}

function parseStep(
  raw: unknown,
  pointer: string,
  cluster: ClusterSettings,
  texts: ValueResolver,
): Step {
  const fields = fieldsOf(raw, pointer);
  const verb = verbOf(fields, pointer);
  const place = appendPointer(pointer, verb);
  const at =
    fields.at === undefined
      ? undefined
      : parseWithSchema(fineMs, fields.at, appendPointer(pointer, 'at'));
  const arg = parseWithSchema(stepArgSchemas[verb], fields[verb], place);
  validateNodeNames(arg, verb, place, cluster);
  const step = stepFromJson(verb, at, arg as never, texts);
  validateStepConsistency(step, place);
  if (fields.first === undefined) return step;
  if (at === undefined) throw new ParseError(pointer, 'missing "at": "first" needs a time');
  const first = parseWithSchema(firstSchema, fields.first, appendPointer(pointer, 'first'));
  return { ...step, first };
}

type Fields = Readonly<Record<string, unknown>>;

function fieldsOf(raw: unknown, pointer: string): Fields {
  if (!isObject(raw))
    throw new ParseError(pointer, `expected a step, an object, found ${describeJsonValue(raw)}`);
  return raw;
}

function verbOf(fields: Fields, pointer: string): ScriptVerb {
  const keys = Object.keys(fields).filter((key) => key !== 'at' && key !== 'first');
  const unknown = keys.find((key) => !isVerb(key));
  if (unknown !== undefined) {
    throw new ParseError(
      appendPointer(pointer, unknown),
      describeUnknownWord('verb', unknown, [...SCRIPT_VERBS, 'repeat']),
    );
  }
  const [verb, other] = keys.filter(isVerb);
  if (verb === undefined) throw new ParseError(pointer, `expected exactly one verb, found none`);
  if (other !== undefined)
    throw new ParseError(pointer, `expected exactly one verb, found "${verb}" and "${other}"`);
  return verb;
}

function isVerb(key: string): key is ScriptVerb {
  return Object.hasOwn(stepArgSchemas, key);
}
