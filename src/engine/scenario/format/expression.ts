import { MAX_EXPRESSION_LENGTH } from './limits.ts';
import { ParseError } from './parseError.ts';

/**
 * The counter variables of the `repeat` steps that enclose a script step, as a linked list with the
 * innermost first.
 */
export interface RepeatScope {
  readonly name: string;
  readonly value: number;
  readonly outer: RepeatScope | null;
}

/**
 * Runs `work`. If it throws a parse error, the current values of the `repeat` counters are appended
 * to the message, as in " (with i = 3)".
 */
export function withRepeatContext<T>(scope: RepeatScope | null, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    throw new ParseError(error.pointer, error.reason + withCounters(scope));
  }
}

function withCounters(scope: RepeatScope | null): string {
  const counters: string[] = [];
  for (let s = scope; s; s = s.outer) counters.unshift(`${s.name} = ${s.value}`);
  return counters.length > 0 ? ` (with ${counters.join(', ')})` : '';
}

class ExpressionError extends Error {}

export function getCounterValue(name: string, scope: RepeatScope | null): number | null {
  for (let s = scope; s; s = s.outer) if (s.name === name) return s.value;
  return null;
}

const TOKEN = /\s*(?:(\d+)|\$([A-Za-z_][A-Za-z0-9_]*)|([-+*%()]))/y;

/**
 * Evaluates an integer expression such as "$i*10+1", with + - * %, parentheses, unary minus and
 * counters. The remainder is never negative, so "($i-1)%5" wraps around.
 */
export function evaluateExpression(
  text: string,
  scope: RepeatScope | null,
  pointer: string,
): number {
  try {
    return evaluated(text, scope);
  } catch (error) {
    if (!(error instanceof ExpressionError)) throw error;
    throw new ParseError(pointer, error.message);
  }
}

function evaluated(text: string, scope: RepeatScope | null): number {
  if (text.length > MAX_EXPRESSION_LENGTH)
    throw new ExpressionError(`an expression of more than ${MAX_EXPRESSION_LENGTH} characters`);
  const tokens = tokensOf(text, scope);
  let next = 0;

  const peek = () => tokens[next];
  const take = (expected: string) => {
    if (tokens[next] !== expected)
      throw new ExpressionError(`expected "${expected}" ${placeOf(tokens[next])}`);
    next++;
  };

  function sum(): number {
    let total = product();
    for (let op = peek(); op === '+' || op === '-'; op = peek()) {
      next++;
      total = safe(op === '+' ? total + product() : total - product());
    }
    return total;
  }

  function product(): number {
    let total = factor();
    for (let op = peek(); op === '*' || op === '%'; op = peek()) {
      next++;
      total = safe(op === '*' ? total * factor() : remainder(total, factor()));
    }
    return total;
  }

  function factor(): number {
    const token = peek();
    next++;
    if (typeof token === 'number') return token;
    if (token === '-') return -factor();
    if (token !== '(')
      throw new ExpressionError(`expected a number, a counter or "(" ${placeOf(token)}`);
    const inside = sum();
    take(')');
    return inside;
  }

  const result = sum();
  if (next < tokens.length) throw new ExpressionError(`expected an operator ${placeOf(peek())}`);
  return result === 0 ? 0 : result; // never -0
}

type Token = number | string;

function tokensOf(text: string, scope: RepeatScope | null): Token[] {
  const tokens: Token[] = [];
  const end = text.trimEnd().length;
  TOKEN.lastIndex = 0;
  while (TOKEN.lastIndex < end) {
    const from = TOKEN.lastIndex;
    const found = TOKEN.exec(text);
    if (!found)
      throw new ExpressionError(
        `only integers, counters, + - * % and parentheses are allowed in "${text}" (character ${from + 1})`,
      );
    const [, digits, name, operator] = found;
    if (digits !== undefined) tokens.push(safe(Number(digits)));
    else if (name !== undefined) tokens.push(known(name, scope));
    else if (operator !== undefined) tokens.push(operator);
  }
  return tokens;
}

function known(name: string, scope: RepeatScope | null): number {
  const value = getCounterValue(name, scope);
  if (value === null) throw new ExpressionError(`no enclosing repeat has the counter "$${name}"`);
  return value;
}

function remainder(a: number, b: number): number {
  if (b === 0) throw new ExpressionError('a remainder by 0');
  const size = Math.abs(b);
  return ((a % size) + size) % size;
}

function safe(value: number): number {
  if (!Number.isSafeInteger(value)) throw new ExpressionError('a number beyond 2^53');
  return value;
}

function placeOf(token: Token | undefined): string {
  return token === undefined ? 'at the end' : `before "${token}"`;
}
