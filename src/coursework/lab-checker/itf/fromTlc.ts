import type { ItfTrace } from '#engine/export/itf/read';
import { decodeItf, type ItfValue, itfSet } from '#engine/export/itf/values';
import { appendPointer } from '#engine/scenario/format/parseError';
import { isObject } from '#engine/scenario/format/primitiveSchemas';
import { parseUntrustedJson } from '#engine/scenario/format/safeJson';

/**
 * Parses the output of TLC's `_JsonTrace` module: `{"state":[[1,{…}],…]}`, which newer versions
 * wrap in `{"counterexample":…}`, or a bare list of states. It is untyped, so sets appear as lists
 * and functions as objects. Returns null for any other text.
 * @throws ParseError
 */
export function parseTlcTrace(text: string): ItfTrace | null {
  if (!looksLikeTlc(text)) return null;
  const json = parseUntrustedJson(text);
  const trace = (isObject(json) && json.counterexample) || json;
  const listed = isObject(trace) ? trace.state : trace;
  if (!Array.isArray(listed)) return null;
  const numbered = listed.map((item, i) => (Array.isArray(item) ? item : [i + 1, item]));
  const states = numbered.sort(([a], [b]) => Number(a) - Number(b)).map(([, state]) => state);
  if (!states.every(isObject)) return null;
  const vars = Object.keys(states[0] ?? {});
  return {
    meta: {},
    vars,
    states: states.map((state, i) => {
      const pointer = appendPointer('/state', i);
      return new Map(vars.map((name) => [name, valueOfTlc(name, state[name], pointer)]));
    }),
  };
}

function looksLikeTlc(text: string): boolean {
  return text.includes('"maxVBal"') && text.includes('"msgs"') && !text.includes('"states"');
}

function valueOfTlc(name: string, json: unknown, pointer: string): ItfValue {
  const value = decodeItf(json, appendPointer(pointer, name));
  const isSet = name === 'msgs' && typeof value === 'object' && value.kind === 'list';
  return isSet ? itfSet(value.items) : value;
}
