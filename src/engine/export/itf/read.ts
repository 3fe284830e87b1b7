import { appendPointer, describeJsonValue, ParseError } from '../../scenario/format/parseError.ts';
import { isObject } from '../../scenario/format/primitiveSchemas.ts';
import { parseUntrustedJson } from '../../scenario/format/safeJson.ts';
import type { ItfState } from './projection.ts';
import { decodeItf } from './values.ts';
import { ITF_SOURCE } from './write.ts';

/**
 * A parsed ITF (Informal Trace Format) file, which is a sequence of states. It may come from
 * Paxoscope or from any other tool.
 */
export interface ItfTrace {
  readonly meta: Readonly<Record<string, unknown>>;
  readonly vars: readonly string[];
  readonly states: readonly ItfState[];
}

export type ItfParseResult =
  | { readonly ok: true; readonly trace: ItfTrace }
  | { readonly ok: false; readonly pointer: string; readonly reason: string };

const MAX_VARS = 100;
const MAX_STATES = 100_000;

/**
 * Parses an untrusted ITF (Informal Trace Format) file. It limits the size and validates the format
 * strictly. Invalid input gives an error result rather than an exception.
 */
export function parseItf(text: string): ItfParseResult {
  try {
    return { ok: true, trace: traceOf(parseUntrustedJson(text)) };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return { ok: false, pointer: error.pointer, reason: error.reason };
  }
}

function traceOf(json: unknown): ItfTrace {
  if (!isObject(json))
    throw new ParseError('', `expected a trace, an object, found ${describeJsonValue(json)}`);
  const vars = varsOf(json.vars);
  const states = listOf(json.states, '/states', MAX_STATES);
  if (states.length === 0) throw new ParseError('/states', 'expected at least one state');
  return {
    meta: isObject(json['#meta']) ? json['#meta'] : {},
    vars,
    states: states.map((state, i) => stateOf(state, vars, appendPointer('/states', i))),
  };
}

function varsOf(json: unknown): string[] {
  const vars = listOf(json, '/vars', MAX_VARS);
  return vars.map((name, i) => {
    if (typeof name === 'string' && vars.indexOf(name) === i) return name;
    throw new ParseError(
      appendPointer('/vars', i),
      `expected another variable, found ${describeJsonValue(name)}`,
    );
  });
}

function listOf(json: unknown, pointer: string, max: number): readonly unknown[] {
  if (!Array.isArray(json))
    throw new ParseError(pointer, `expected a list, found ${describeJsonValue(json)}`);
  if (json.length > max)
    throw new ParseError(pointer, `expected at most ${max}, found ${json.length}`);
  return json;
}

/**
 * Decodes one state of an ITF trace. Keys that are not declared in `vars`, such as `#meta` or a
 * parameter, are ignored.
 */
function stateOf(json: unknown, vars: readonly string[], pointer: string): ItfState {
  if (!isObject(json))
    throw new ParseError(pointer, `expected a state, found ${describeJsonValue(json)}`);
  const pairs = vars.map((name) => {
    if (!Object.hasOwn(json, name))
      throw new ParseError(pointer, `missing variable ${describeJsonValue(name)}`);
    return [name, decodeItf(json[name], appendPointer(pointer, name))] as const;
  });
  return new Map(pairs);
}

export function isPaxoscopeItf({ meta }: ItfTrace): boolean {
  return meta.source === ITF_SOURCE;
}
