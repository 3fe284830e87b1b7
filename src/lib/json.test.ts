import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { canonicalJson, isJsonEqual } from './json.ts';

const json = fc.jsonValue({ maxDepth: 3 });

test('plain data is equal exactly when its JSON with sorted keys is', async () => {
  const text = (value: unknown): string =>
    JSON.stringify(value, (_key, held: unknown) =>
      typeof held === 'object' && held !== null && !Array.isArray(held)
        ? Object.fromEntries(Object.entries(held).sort(([a], [b]) => (a < b ? -1 : 1)))
        : Object.is(held, -0)
          ? 0
          : held,
    );
  await fc.assert(
    fc.property(json, json, (a, b) => {
      expect(isJsonEqual(a, b)).toBe(text(a) === text(b));
      expect(canonicalJson(a)).toBe(text(a));
      expect(isJsonEqual(a, JSON.parse(JSON.stringify(a)))).toBe(true);
    }),
  );
});

test.each([
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, true],
  [{ a: 1 }, { a: 1, b: undefined }, true],
  [{ a: 1, b: undefined }, { a: 1 }, true],
  [{ a: 1 }, { a: 1, b: 2 }, false],
  [{ a: 1, b: 2 }, { a: 1 }, false],
  [[1, 2], [1, 2, 3], false],
  [[], {}, false],
  [null, {}, false],
  [0, '0', false],
])('%j and %j: %s', (a, b, same) => {
  expect(isJsonEqual(a, b)).toBe(same);
});

test('canonical JSON is independent of key order at any depth', () => {
  expect(canonicalJson({ b: [{ d: 1, c: 2 }], a: undefined })).toBe('{"b":[{"c":2,"d":1}]}');
});
