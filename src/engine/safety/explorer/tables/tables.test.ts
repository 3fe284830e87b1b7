import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { canonicalJson } from '#lib/json';
import { createFingerprinter } from '../actors/fingerprinter.ts';
import { createInterner } from '../actors/interner.ts';
import { createStateRow, type StateRow, setRowLength } from '../stateSpace.ts';
import { createQueueFrontier, createStackFrontier, type Frontier } from './frontier.ts';
import { createPairMap } from './pairMap.ts';
import { createVisitedSet } from './visitedSet.ts';

const lane = fc.oneof(fc.integer({ min: -3, max: 3 }), fc.integer());

describe('the set of fingerprints', () => {
  test('is a set, however full it gets', { tags: ['slow'] }, async () => {
    const fingerprint = fc.tuple(lane, lane).filter(([high, low]) => (high | low) !== 0);
    await fc.assert(
      fc.property(fc.array(fingerprint, { maxLength: 3_000, size: 'max' }), (all) => {
        const visited = createVisitedSet();
        const model = new Set<string>();
        for (const [high, low] of all) {
          const isNew = !model.has(`${high} ${low}`);
          visited.reserve(1);
          if (visited.has(high, low) === isNew || visited.add(high, low) !== isNew)
            expect.fail(`${high} ${low} is ${isNew ? 'new' : 'known'}`);
          model.add(`${high} ${low}`);
        }
        expect(visited.size).toBe(model.size);
        expect(all.filter(([high, low]) => !visited.has(high, low))).toEqual([]);
      }),
      { numRuns: 20 },
    );
  });

  test('predicts its memory growth', () => {
    const visited = createVisitedSet();
    const growth = visited.growthFor(10_000);
    expect(growth).toBeGreaterThan(10_000 * 8);
    visited.reserve(10_000);
    expect(visited.bytes).toBe(growth);
    expect(visited.growthFor(10_000)).toBe(0);
  });
});

test('the map of pairs is a map', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.tuple(lane, lane, fc.nat()), {
        selector: ([a, b]) => `${a} ${b}`,
        maxLength: 2_000,
        size: 'max',
      }),
      (triples) => {
        const map = createPairMap();
        for (const [a, b, value] of triples) {
          expect(map.get(a, b)).toBe(-1);
          map.add(a, b, value % 0x7fffffff);
        }
        for (const [a, b, value] of triples) expect(map.get(a, b)).toBe(value % 0x7fffffff);
      },
    ),
    { numRuns: 20 },
  );
});

describe('the frontier', () => {
  /** Short ids, and now and then one that outgrows 16 bits. */
  const ids = fc.array(fc.oneof({ weight: 50, arbitrary: fc.nat({ max: 0xffff }) }, fc.nat()), {
    maxLength: 30,
  });
  const operation = fc.oneof(
    { weight: 2, arbitrary: ids },
    { weight: 1, arbitrary: fc.constant('take' as const) },
  );

  test.each<[name: string, make: () => Frontier, next: (all: unknown[]) => unknown]>([
    ['queue', createQueueFrontier, (all) => all.shift()],
    ['stack', createStackFrontier, (all) => all.pop()],
  ])(
    'as a %s returns the entries that were added',
    { tags: ['slow'] },
    async (_name, make, next) => {
      await fc.assert(
        fc.property(fc.array(operation, { maxLength: 600, size: 'max' }), (operations) => {
          const frontier = make();
          const model: unknown[] = [];
          operations.forEach((it, i) => {
            if (it === 'take') {
              if (model.length > 0) expect(taken(frontier)).toEqual(next(model));
              return;
            }
            frontier.put(rowOf(it), i, 2 * i);
            model.push([it, i, 2 * i]);
            expect(frontier.size).toBe(model.length);
          });
          while (model.length > 0) expect(taken(frontier)).toEqual(next(model));
          expect(frontier.size).toBe(0);
        }),
        { numRuns: 30 },
      );
    },
  );
});

function rowOf(ids: readonly number[]): StateRow {
  const row = createStateRow();
  setRowLength(row, ids.length);
  row.ids.set(ids);
  return row;
}

function taken(frontier: Frontier): unknown {
  const row = createStateRow();
  const { state, level } = frontier.take(row);
  return [[...row.ids.subarray(0, row.length)], state, level];
}

describe('the fingerprint of plain data', () => {
  const data = fc.jsonValue({ maxDepth: 4 }).map((value) => JSON.parse(JSON.stringify(value)));

  /** A deep copy with keys reversed and some undefined keys added. */
  function remade(value: unknown): unknown {
    if (Array.isArray(value)) return value.map(remade);
    if (typeof value !== 'object' || value === null) return value;
    const fields = Object.entries(value).reverse();
    return Object.fromEntries([
      ...fields.map(([key, part]) => [key, remade(part)]),
      ...(Object.hasOwn(value, 'none') ? [] : [['none', undefined]]),
    ]);
  }

  test('is the same for the same data', async () => {
    await fc.assert(
      fc.property(data, (value) => {
        const print = createFingerprinter().of(value);
        const digester = createFingerprinter();
        digester.of([value, [value]]);
        expect(digester.of(value)).toEqual(print);
        expect(digester.of(remade(value))).toEqual(print);
      }),
    );
  });

  test('differs for different data, however similar', { tags: ['slow'] }, async () => {
    const digester = createFingerprinter();
    const texts = new Map<string, string>();
    const nearlySame = fc.oneof(
      data,
      fc.array(fc.oneof(fc.nat({ max: 3 }), fc.constantFrom(null, true, '', '0', [], {}, [0]))),
      fc.dictionary(fc.constantFrom('a', 'b', 'c'), fc.nat({ max: 3 })),
      fc.double({ noNaN: true, noDefaultInfinity: true }),
    );
    await fc.assert(
      fc.property(nearlySame, (value) => {
        const { high, low } = digester.of(value);
        const text = canonicalJson(value);
        const seen = texts.get(`${high} ${low}`) ?? text;
        expect(seen).toBe(text);
        texts.set(`${high} ${low}`, text);
      }),
      { numRuns: 5_000 },
    );
    expect(new Set(texts.values()).size).toBe(texts.size);
    expect(texts.size).toBeGreaterThan(500);
  });
});

describe('interned ids', () => {
  test('are the same for the same data, whatever its identity and the order of its keys', () => {
    const interner = createInterner<unknown>('value', createFingerprinter());
    const value = { a: 1, b: [null, { c: 'x', d: 2 }] };
    const id = interner.intern(value);
    expect(interner.intern(value)).toBe(id);
    expect(interner.intern({ b: [null, { d: 2, c: 'x' }], a: 1 })).toBe(id);
    expect(interner.intern({ ...value, a: 2 })).not.toBe(id);
    expect(interner.value(id)).toBe(value);
    expect(interner.size).toBe(2);
  });

  test('have fingerprints that depend only on the value and its kind', () => {
    const [one, other, role] = ['node', 'node', 'ghost'].map((it) =>
      createInterner<string>(it, createFingerprinter()),
    );
    one?.intern('first');
    const [a, b, c] = [one, other, role].map((interner) => {
      const id = interner?.intern('second') ?? -1;
      return [interner?.high(id), interner?.low(id)];
    });
    expect(a).toEqual(b);
    expect(a).not.toEqual(c);
  });

  test('are found only for interned values', () => {
    const interner = createInterner<string>('value', createFingerprinter());
    expect(interner.find('x')).toBe(-1);
    expect(interner.find('x')).toBe(-1);
    interner.intern('x');
    expect(interner.find('x')).toBe(0);
  });
});
