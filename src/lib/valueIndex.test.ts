import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { deleteKeysBelow, emptyIntMap, findLastKey, setAt } from './intMap.ts';
import { createValueIndex } from './valueIndex.ts';

test('agrees with a scan while maps grow, shrink and branch', async () => {
  const values = ['a', 'b', 'c', 'd'];
  const change = fc.tuple(fc.nat(3), fc.nat(60), fc.constantFrom(null, ...values));
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 40, size: 'max' }), (changes) => {
      const find = createValueIndex<string>();
      const maps = [emptyIntMap<string>()];
      for (const [back, key, value] of changes) {
        const from = maps.at(-1 - back) ?? emptyIntMap<string>();
        const map = value === null ? deleteKeysBelow(from, key) : setAt(from, key, value);
        maps.push(map);
        expect(values.map((wanted) => find(map, wanted))).toEqual(
          values.map((wanted) => findLastKey(map, (held) => held === wanted)),
        );
      }
    }),
    { seed: 1, numRuns: 50 },
  );
});
