import { evaluateExpression, getCounterValue, type RepeatScope } from './expression.ts';
import { MAX_INTERPOLATED_CHARS, MAX_UNROLLED_PARTS } from './limits.ts';
import { appendPointer, ParseError } from './parseError.ts';
import { isObject } from './primitiveSchemas.ts';

/**
 * How many JSON values and characters the expansion of a script's `repeat` steps has generated so
 * far.
 */
export interface UnrollBudget {
  parts: number;
  characters: number;
}

export function spendUnrollBudget(budget: UnrollBudget, pointer: string): void {
  budget.parts++;
  if (budget.parts > MAX_UNROLLED_PARTS) {
    throw new ParseError(pointer, 'the unrolled repeats are too large');
  }
}

/**
 * The keys of a step that expect a string. If a counter or an expression under such a key evaluates
 * to an integer, it is converted to a string.
 */
const STRING_KEYS = new Set(
  'say text note notes question options because reasons key timer violated'.split(' '),
);

/**
 * Returns a copy of a JSON value in which references to `repeat` counters, such as "$i", are
 * replaced by their values in `scope`.
 * @param key the key under which `node` appears in its parent
 * @param pointer the location of `node` in the file
 */
export function substituteCounters(
  node: unknown,
  key: string,
  pointer: string,
  scope: RepeatScope,
  budget: UnrollBudget,
): unknown {
  spendUnrollBudget(budget, pointer);
  if (typeof node === 'string') {
    const value = valueIn(node, pointer, scope, budget);
    return typeof value === 'number' && STRING_KEYS.has(key) ? String(value) : value;
  }
  const inner = (part: unknown, k: string, place: string | number) =>
    substituteCounters(part, k, appendPointer(pointer, place), scope, budget);
  if (Array.isArray(node)) return node.map((part, index) => inner(part, key, index));
  if (!isObject(node)) return node;
  return Object.fromEntries(Object.entries(node).map(([k, part]) => [k, inner(part, k, k)]));
}

function valueIn(
  text: string,
  pointer: string,
  scope: RepeatScope,
  budget: UnrollBudget,
): string | number {
  if (text.startsWith('=')) return evaluateExpression(text.slice(1), scope, pointer);
  if (!text.includes('$')) return text;
  const exact = getCounterValue(text.slice(1), scope);
  if (text.startsWith('$') && exact !== null) return exact;
  const result = interpolate(text, scope);
  budget.characters += result.length;
  if (budget.characters > MAX_INTERPOLATED_CHARS) {
    throw new ParseError(pointer, 'the unrolled repeats contain too much text');
  }
  return result;
}

/**
 * Replaces each `repeat` counter in a text with its value. With i = 3, "x$i" becomes "x3", and
 * "x$ith" becomes "x3th". Names that are not counters are left alone, so the text may contain
 * dollar signs.
 */
function interpolate(text: string, scope: RepeatScope): string {
  return text.replace(/\$([A-Za-z_][A-Za-z0-9_]{0,30})/g, (whole, name: string) => {
    for (let length = name.length; length > 0; length--) {
      const value = getCounterValue(name.slice(0, length), scope);
      if (value !== null) return value + name.slice(length);
    }
    return whole;
  });
}
