import { expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createRun } from '../run.ts';
import { digestRun, digestSnapshot } from './digests.ts';

test('a snapshot with queued calls has the digest that existing links contain', () => {
  const calls = Array.from({ length: 40 }, (_, i) => ({ op: 'put', key: 'k', value: `v${i}` }));
  const script = [{ workload: { clerk: 'C1', calls } }, { run: 5000 }];
  const run = createRun(scenario(script, { protocol: 'multi', peers: 3, clerks: 1 }));
  let snapshot = run.initial;
  for (let n = 0; n < 300; n++) {
    const event = run.next(snapshot);
    if (event) snapshot = run.step(snapshot, event).state;
  }
  expect(snapshot.world.clerks[0]?.state?.context.queue.size).toBe(24);
  expect(digestSnapshot(snapshot)).toBe('64807b8878611263');
});

const CRASH = { kill: 'S1' };

test.each([
  ['wording', true, [CRASH, { say: 'S1 is down.' }]],
  ['drawing', true, [CRASH, { say: { text: 'Down.', show: ['timeline'], hide: ['past'] } }]],
  ['action', false, [{ kill: 'S2' }, { say: 'Down.' }]],
  ['order', false, [{ say: 'Down.' }, CRASH]],
  ['number of steps', false, [CRASH, { note: 'Why?' }, { say: 'Down.' }]],
  ['time', false, [CRASH, { at: 50, say: 'Down.' }]],
  ['claim', false, [CRASH, { say: { text: 'Down.', expect: { safe: true } } }]],
])('with a different %s, the run is the same: %s', (_, isSame, script) => {
  const original = digestRun(scenario([CRASH, { say: 'Down.' }]));
  expect(digestRun(scenario(script)) === original).toBe(isSame);
});
