import * as fc from 'fast-check';
import { describe, expect, test, vi } from 'vitest';
import { testCases } from '#testing/lib/cases.testkit';
import { JsonSyntaxError, parseJson, parseJsonAt, parseJsonLineAt } from './parseJson.ts';

function reasonOf(text: string): string {
  try {
    return `read: ${JSON.stringify(parseJson(text))}`;
  } catch (error) {
    return error instanceof JsonSyntaxError ? error.formatLine(text) : `thrown: ${error}`;
  }
}

test('reads what JSON.parse reads', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(fc.json({ maxDepth: 5 }), fc.boolean(), (json, isSpaced) => {
      const value = JSON.parse(json);
      expect(parseJson(isSpaced ? JSON.stringify(value, null, '\t') : json)).toEqual(value);
    }),
    { numRuns: 1_000 },
  );
  expect(Object.keys(parseJson('{"__proto__":{"a":1}}') as object)).toEqual(['__proto__']);
});

test('rejects what JSON.parse rejects, and duplicate keys', { tags: ['slow'] }, async () => {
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
  await fc.assert(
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

describe('a line that may go to the native parser', () => {
  function getOutcome(parse: typeof parseJsonAt, text: string, at: number) {
    try {
      const { value, end } = parse(text, at);
      // The text also shows the order of keys.
      return { value, end, json: JSON.stringify(value) };
    } catch (error) {
      if (!(error instanceof JsonSyntaxError)) throw error;
      return { reason: error.formatLine(text), isTruncated: error.isTruncated };
    }
  }

  const space = fc.constantFrom('', '', '', ' ', '\t ');
  const spaced = (text: fc.Arbitrary<string>) =>
    fc.tuple(space, text, space).map((parts) => parts.join(''));
  const key = fc.constantFrom(...'a b c A \\u0061 2 1 __proto__ toString : \\":'.split(' '), '');
  const leaf = fc.oneof(
    fc.bigInt(-9n, 9n).map((offset) => String(2n ** 53n + offset)),
    fc.bigInt(-(10n ** 22n), 10n ** 22n).map(String),
    fc.constantFrom(
      ...'0 -0 1.0 1E2 1e400 10000000000000000 12345678901234567891.5 null true'.split(' '),
      ...[
        '12345678901234567891e0',
        '0.12345678901234567891',
        '012345678901234567891',
        '9'.repeat(400),
      ],
      ...[
        '"10:15"',
        '"a\\": 1"',
        '":"',
        '"[12345678901234567891]"',
        '"\\\\"',
        '"\\ud800"',
        '"\\x"',
      ],
    ),
    fc.integer({ min: 29, max: 33 }).map((depth) => '['.repeat(depth) + ']'.repeat(depth)),
  );
  const { object } = fc.letrec<{ value: string; object: string }>((tie) => ({
    value: spaced(
      fc.oneof(
        { maxDepth: 3 },
        { arbitrary: leaf, weight: 5 },
        tie('object'),
        fc.array(tie('value'), { maxLength: 3 }).map((items) => `[${items.join()}]`),
      ),
    ),
    object: fc
      .array(fc.tuple(spaced(key.map((name) => `"${name}"`)), tie('value')), { maxLength: 3 })
      .map((fields) => `{${fields.map((field) => field.join(':')).join()}}`),
  }));
  const rest = fc.constantFrom('', '', ',', ' \r\n{}', '}', ' {}', ' done');
  const cut = fc.option(fc.nat(60), { freq: 2 });

  testCases('gives the value, end and error of our own reader', 20_000, async (numRuns) => {
    await fc.assert(
      fc.property(object, rest, cut, (json, rest, cut) => {
        const text = `log: ${cut === null ? json : json.slice(0, cut) + json.slice(cut + 1)}${rest}`;
        expect(getOutcome(parseJsonLineAt, text, 5)).toEqual(getOutcome(parseJsonAt, text, 5));
      }),
      { numRuns },
    );
  });

  test('is parsed natively in spite of a long integer or a time of day', ({ onTestFinished }) => {
    const parse = vi.spyOn(JSON, 'parse');
    onTestFinished(() => parse.mockRestore());
    const { value } = parseJsonLineAt('{"id": 5577006791947779411, "at": "10:15:02"},\n', 0);
    expect(value).toEqual({ id: '5577006791947779411', at: '10:15:02' });
    expect(value).toBe(parse.mock.results[0]?.value);
  });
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
