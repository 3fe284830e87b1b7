import { expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { runToVerdict } from './verdict.ts';

/**
 * One client puts and gets its own key back to back: each call starts at the time of the previous
 * reply.
 */
const BUSY = Array.from({ length: 8 }, (_, i) => [
  { op: 'put', key: 'k', value: `${i}` },
  { op: 'get', key: 'k' },
]).flat();

function isLinearizable(isSo: boolean, broken: readonly string[]) {
  const script = [
    { until: { when: { not: { leader: null } }, within: 3000 } },
    { workload: { clerk: 'C1', calls: BUSY } },
    { run: 3000 },
    { expect: { waiting: { clerk: 'C1', value: false }, linearizable: isSo } },
  ];
  return runToVerdict(scenario(script, { protocol: 'multi', clerks: 1, seed: 1, broken }));
}

test('a client that misses its own last write has no linearizable history', () => {
  expect(isLinearizable(false, ['local-read'])).toMatchObject({ verdict: 'pass' });
  expect(isLinearizable(true, [])).toMatchObject({ verdict: 'pass' });
});
