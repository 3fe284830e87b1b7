import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { JsonSyntaxError, parseJson } from './parseJson';

function reasonOf(text: string): string {
  try {
    return `read: ${JSON.stringify(parseJson(text))}`;
  } catch (error) {
    return error instanceof JsonSyntaxError ? error.formatLine(text) : `thrown: ${error}`;
  }
}

test('reads what JSON.parse reads', () => {
  fc.assert(
    fc.property(fc.json({ maxDepth: 5 }), fc.boolean(), (json, isSpaced) => {
      const value = JSON.parse(json);
      expect(parseJson(isSpaced ? JSON.stringify(value, null, '\t') : json)).toEqual(value);
    }),
    { numRuns: 1_000 },
  );
  expect(Object.keys(parseJson('{"__proto__":{"a":1}}') as object)).toEqual(['__proto__']);
});

test('rejects what JSON.parse rejects, and duplicate keys', () => {
  const piece = fc.constantFrom(
    ...'{}[]:,"\\',
    '"a"',
    '"b"',
    '1',
    '-0.5e3',
    '01',
    'null',
    ' ',
    '\n',
  );
  fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const text = pieces.join('');
      const reason = reasonOf(text);
      expect(reason).not.toContain('thrown');
      if (reason.startsWith('read')) expect(parseJson(text)).toEqual(JSON.parse(text));
      else if (!reason.includes('twice')) expect(() => JSON.parse(text)).toThrow();
    }),
    { numRuns: 5_000 },
  );
});

test('an integer that would be rounded is kept as a string', () => {
  expect(parseJson('[5577006791947779411,9007199254740991,-9007199254740993,1e20,0.1]')).toEqual([
    '5577006791947779411',
    9007199254740991,
    '-9007199254740993',
    1e20,
    0.1,
  ]);
});

describe('errors name the cause and location:', () => {
  test.each([
    ['', 'not JSON: it is empty'],
    ['{"a":1', 'not JSON: it ends too early (column 7)'],
    [
      '{\n  "a": 1\n  "b": 2\n}',
      'not JSON: expected a comma or "}", found "\\"" (line 3, column 3)',
    ],
    ['{"a":1,"a":2}', 'not JSON: the key "a" appears twice (column 8)'],
    ['[1,2,]', 'not JSON: a trailing comma before "]" (column 5)'],
    ['{"a": 1 // one\n}', 'not JSON: a comment, which JSON does not allow (line 1, column 9)'],
    ["{'a':1}", 'not JSON: a single quote: JSON wants "double quotes" (column 2)'],
    ['{“a”:1}', 'not JSON: a typographic quote: JSON requires "straight quotes" (column 2)'],
    ['```json\n{}\n```', 'not JSON: the marks of a code block: leave them out (line 1, column 1)'],
    ['{"a":None}', 'not JSON: a word of Python: JSON writes null, true and false (column 6)'],
    ['{"a":"b}', 'not JSON: an unterminated string (column 6)'],
    ['{} x', 'not JSON: expected nothing more, found "x" (column 4)'],
    ['['.repeat(33), 'expected at most 32 levels of nesting'],
  ])('%j', (text, reason) => {
    expect(reasonOf(text)).toBe(reason);
  });
});
