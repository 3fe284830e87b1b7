import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { testCases } from '#testing/lib/cases.testkit';
import {
  changedKeys,
  createCachedSearch,
  deleteKeysBelow,
  emptyIntMap,
  findLastKey,
  forEachEntry,
  getAt,
  type IntMap,
  keysFrom,
  lastKey,
  setAt,
} from './intMap.ts';

const entriesOf = <T>(map: IntMap<T>) => {
  const entries: [number, T][] = [];
  forEachEntry(map, (value, key) => entries.push([key, value]));
  return entries;
};

// Dense runs, gaps, chunk borders (16), and far away.
const key = fc.oneof(
  { weight: 4, arbitrary: fc.nat({ max: 40 }) },
  { weight: 2, arbitrary: fc.constantFrom(15, 16, 17, 31, 32, 160, 161) },
  { weight: 1, arbitrary: fc.nat({ max: 1_000_000 }) },
);
const change = fc.oneof(
  { weight: 4, arbitrary: fc.record({ set: key, value: fc.oneof(fc.nat(), fc.constant('')) }) },
  { weight: 1, arbitrary: fc.record({ dropBelow: key }) },
);

function expectSame(map: IntMap<unknown>, model: ReadonlyMap<number, unknown>) {
  const expected = [...model].sort(([a], [b]) => a - b);
  expect(entriesOf(map)).toEqual(expected);
  expect(map.size).toBe(model.size);
  expect(lastKey(map)).toBe(expected.at(-1)?.[0] ?? -1);
  const lastText = expected.findLast(([, value]) => value === '');
  expect(findLastKey(map, (value) => value === '')).toBe(lastText?.[0] ?? -1);
  for (const from of [0, 16, 33, lastText?.[0] ?? 5]) {
    const held = expected.map(([key]) => key).filter((key) => key >= from);
    expect(keysFrom(map, from)).toEqual(held);
  }
}

testCases('behaves like an immutable Map', 300, async (numRuns) => {
  await fc.assert(
    fc.property(
      fc.array(change, { maxLength: 60, size: 'max' }),
      fc.array(key),
      (changes, asked) => {
        let map: IntMap<unknown> = emptyIntMap();
        let model = new Map<number, unknown>();
        const versions: [IntMap<unknown>, Map<number, unknown>][] = [];
        for (const it of changes) {
          versions.push([map, model]);
          if ('set' in it) {
            map = setAt(map, it.set, it.value);
            model = new Map(model).set(it.set, it.value);
          } else {
            map = deleteKeysBelow(map, it.dropBelow);
            model = new Map([...model].filter(([held]) => held >= it.dropBelow));
          }
          for (const k of asked) expect(getAt(map, k)).toBe(model.get(k));
        }
        versions.push([map, model]);
        // Older versions must be unchanged too.
        for (const [version, its] of versions) expectSame(version, its);
      },
    ),
    { numRuns },
  );
});

test('it is plain JSON', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(key), (keys) => {
      const map = keys.reduce((m, k) => setAt(m, k, `v${k}`), emptyIntMap<string>());
      expect(JSON.parse(JSON.stringify(map))).toEqual(map);
    }),
  );
});

test('deleting absent keys and reading out of range change nothing', () => {
  const map = setAt(setAt(emptyIntMap<string>(), 20, 'a'), 35, 'b');
  expect(deleteKeysBelow(map, 0)).toBe(map);
  expect(deleteKeysBelow(map, 20)).toBe(map);
  expect(deleteKeysBelow(emptyIntMap<string>(), 99).size).toBe(0);
  expect(getAt(map, 19)).toBeUndefined();
  expect(getAt(map, 1e9)).toBeUndefined();
});

test('deleted values are no longer referenced', () => {
  const map = setAt(setAt(emptyIntMap<string>(), 3, 'secret'), 9, 'kept');
  const rest = deleteKeysBelow(map, 4);
  expect(JSON.stringify(rest)).not.toContain('secret');
  expect(lastKey(rest)).toBe(9);
  expect(lastKey(deleteKeysBelow(rest, 10))).toBe(-1);
});

test('an update shares all untouched chunks', () => {
  const map = Array.from({ length: 64 }, (_, i) => i).reduce(
    (m, k) => setAt(m, k, k),
    emptyIntMap<number>(),
  );
  const next = setAt(map, 20, -1);
  expect(next.chunks.map((chunk, i) => chunk === map.chunks[i])).toEqual([true, false, true, true]);
});

test('changedKeys compares any two versions, however many updates lie between them', async () => {
  const update = fc.tuple(fc.constantFrom(0, 0, 0, 2), fc.nat(120));
  await fc.assert(
    fc.property(fc.array(update, { maxLength: 30, size: 'max' }), (updates) => {
      const empty = emptyIntMap<number>();
      const versions = [empty];
      const keys = [...new Set(updates.map(([, key]) => key))].sort((a, b) => a - b);
      for (const [back, key] of updates) {
        const latest = setAt(versions.at(-1 - back) ?? empty, key, versions.length);
        expect(versions.map((old) => changedKeys(old, latest))).toEqual(
          versions.map((old) => keys.filter((at) => getAt(old, at) !== getAt(latest, at))),
        );
        versions.push(latest);
      }
    }),
    { seed: 1, numRuns: 30 },
  );
});

test('createCachedSearch agrees with a full search, and after an update reads only the changed chunk', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(120), fc.boolean()), { maxLength: 60 }), (updates) => {
      let reads = 0;
      const hasTrue = createCachedSearch<boolean>((value) => {
        reads++;
        return value;
      });
      const keys = Array.from({ length: 121 }, (_, key) => key);
      let map = keys.reduce((all, key) => setAt(all, key, false), emptyIntMap<boolean>());
      expect(hasTrue(map)).toBe(false);
      for (const [key, value] of updates) {
        map = setAt(map, key, value);
        expect(hasTrue(map)).toBe(entriesOf(map).some(([, one]) => one));
      }
      expect(reads).toBeLessThanOrEqual(keys.length + 16 * updates.length);
    }),
    { seed: 1, numRuns: 30 },
  );
});
