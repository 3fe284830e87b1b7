import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shortenPeerNames } from './shortNames.ts';

test.each([
  ['10.0.0.#:7000', '10.0.0.1:7000'],
  ['paxos-#.paxos-headless.default.svc.cluster.local:7000', 'paxos-1.p…'],
  ['/var/tmp/824-1000/px-manyunreliable-31337-#', '…e-31337-1'],
  ['http://consensus-service-#.eu-west.example.org:7000', '…ice-1.eu…'],
])('peers named like %s are headed like %s', (form, first) => {
  expect(shortenPeerNames(['1', '2', '3'].map((n) => form.replace('#', n)))[0]).toBe(first);
});

test('different peers never get the same heading', async () => {
  const parts = fc.array(fc.constantFrom('a', 'b', 'x'.repeat(20)), { maxLength: 6 });
  const names = fc.uniqueArray(parts.map((it) => it.join('')));
  await fc.assert(
    fc.property(names, (given) => new Set(shortenPeerNames(given)).size === given.length),
  );
});
