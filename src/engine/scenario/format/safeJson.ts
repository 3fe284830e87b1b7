import { JsonSyntaxError, parseJson } from '#lib/parseJson';
import { MAX_FILE_BYTES } from './limits.ts';
import { appendPointer, describeJsonValue, ParseError } from './parseError.ts';
import { isObject } from './primitiveSchemas.ts';

/**
 * Parses JSON from an untrusted source. It limits the size, and rejects keys that could pollute a
 * prototype.
 */
export function parseUntrustedJson(input: string): unknown {
  if (exceedsSizeLimit(input)) throw new ParseError('', 'expected at most 5 MiB');
  const parsed = parse(input);
  rejectForbiddenKeys(parsed, '');
  return parsed;
}

export function exceedsSizeLimit(input: string): boolean {
  return (
    input.length > MAX_FILE_BYTES ||
    (input.length * 3 > MAX_FILE_BYTES && new TextEncoder().encode(input).length > MAX_FILE_BYTES)
  );
}

function parse(input: string): unknown {
  try {
    return parseJson(input);
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    throw new ParseError('', error.formatLine(input));
  }
}

const FORBIDDEN = new Set(['__proto__', 'constructor', 'prototype']);

function rejectForbiddenKeys(node: unknown, pointer: string): void {
  if (Array.isArray(node)) {
    for (const [index, part] of node.entries())
      rejectForbiddenKeys(part, appendPointer(pointer, index));
  }
  if (!isObject(node)) return;
  for (const key of Object.keys(node)) {
    if (FORBIDDEN.has(key))
      throw new ParseError(
        appendPointer(pointer, key),
        `the key ${describeJsonValue(key)} is not allowed`,
      );
    rejectForbiddenKeys(node[key], appendPointer(pointer, key));
  }
}
