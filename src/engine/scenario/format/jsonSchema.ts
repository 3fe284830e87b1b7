import { type JsonSchema, toJsonSchema } from '@valibot/to-json-schema';
import * as v from 'valibot';
import { network } from './clusterSchema.ts';
import { condition, kind, match } from './conditionSchema.ts';
import { createScenarioFileSchema } from './fileSchema.ts';
import { inlineScenarioSchema, playlistFileSchema } from './playlist.ts';
import * as atoms from './primitiveSchemas.ts';
import { createRepeatSchema, firstSchema, SCRIPT_VERBS, stepArgSchemas } from './stepSchemas.ts';

/** Builds the JSON Schema of scenario files, which lets editors autocomplete and validate them. */
export function buildScenarioJsonSchema(): JsonSchema {
  const { $defs, ...schema } = toJsonSchema(createScenarioFileSchema(step), {
    target: 'draft-2020-12',
    typeMode: 'output', // Nothing is transformed. This makes the converter skip the leading "is an object" checks.
    ignoreActions: ['check', 'finite'],
    definitions: { ...atomDefinitions, network, match, condition, step, repeatedStep },
  });
  return {
    ...schema,
    title: 'Paxoscope scenario',
    description: 'An initial cluster and a script of what happens to it, format paxoscope/1.',
    $defs: withRepeated(($defs ?? {}) as Definitions),
  };
}

export function buildPlaylistJsonSchema(): JsonSchema {
  const schema = toJsonSchema(playlistFileSchema, {
    target: 'draft-2020-12',
    typeMode: 'output',
    definitions: { wholeScenario: inlineScenarioSchema },
  });
  return {
    ...schema,
    title: 'Paxoscope playlist',
    description: 'Slides of several scenarios, arranged for a lecture, format paxoscope-order/1.',
    $defs: { wholeScenario: { $ref: 'scenario.schema.json' } },
  };
}

const {
  peer,
  clerk,
  process,
  instanceNumber,
  slot,
  ms,
  fineMs,
  value,
  numberTest,
  name,
  proseSchema,
  key,
  ballot,
} = atoms;
const at = v.pipe(fineMs, v.description('Virtual time first advances to this time.'));
const atomDefinitions = {
  peer,
  clerk,
  process,
  seq: instanceNumber,
  slot,
  ms,
  fineMs,
  at,
  first: firstSchema,
  value,
  numberTest,
  name,
  prose: proseSchema,
  key,
  ballot,
  kind,
};

/**
 * Placeholder for the schema of a step inside a `repeat` step. {@link withRepeated} replaces it.
 */
const repeatedStep = v.unknown();

const step = v.pipe(
  v.union([
    ...SCRIPT_VERBS.map((verb) =>
      stepWith({ [verb]: stepArgSchemas[verb], first: atoms.optional(firstSchema) }),
    ),
    stepWith({ repeat: createRepeatSchema(v.lazy(() => repeatedStep)) }),
  ]),
  v.title('Step'),
  v.description(
    'Exactly one verb, and optionally the time ("at") to which virtual time first advances.',
  ),
);

function stepWith(entries: v.ObjectEntries): v.GenericSchema {
  return v.strictObject({ ...entries, at: atoms.optional(at) });
}

type Definitions = Record<string, JsonSchema>;

/**
 * Returns the schema definitions together with a second variant of each, for use inside a `repeat`
 * step. There, a number or a name may also be a string that refers to a counter, such as "$i".
 */
function withRepeated({ repeatedStep: _placeholder, ...definitions }: Definitions): Definitions {
  const repeated = Object.entries(definitions).map(([name, schema]) => [
    repeatedName(name),
    allowExpressions(schema),
  ]);
  return {
    ...definitions,
    ...Object.fromEntries(repeated),
    expression: {
      type: 'string',
      pattern: '^=|\\$',
      description:
        '"$i", a text with $i in it, or "=$i*10+1", where i is the counter of an enclosing repeat.',
    },
  };
}

const PREFIX = '#/$defs/';

function repeatedName(name: string): string {
  return `repeated${name.charAt(0).toUpperCase()}${name.slice(1)}`;
}

function allowExpressions(node: unknown): unknown {
  if (Array.isArray(node)) return node.map(allowExpressions);
  if (typeof node !== 'object' || node === null) return node;
  const schema = node as Record<string, unknown>;
  if (takesExpression(schema)) return { anyOf: [schema, { $ref: `${PREFIX}expression` }] };
  return Object.fromEntries(
    Object.entries(schema).map(([key, part]) => [
      key,
      key === '$ref' ? reference(part) : allowExpressions(part),
    ]),
  );
}

function takesExpression({ type, pattern }: Record<string, unknown>): boolean {
  return type === 'integer' || type === 'number' || (type === 'string' && pattern !== undefined);
}

function reference(ref: unknown): string {
  const name = String(ref).slice(PREFIX.length);
  return PREFIX + (name === 'repeatedStep' ? name : repeatedName(name));
}
