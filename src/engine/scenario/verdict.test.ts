import { expect, test } from 'vitest';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { runToVerdict } from './verdict.ts';

test('a script stops at the limit of a run’s events, and fails', () => {
  const endless = scenario([{ run: 10_000_000 }], { protocol: 'multi', delivery: 'auto' });
  expect(runToVerdict(endless, undefined, 100)).toMatchObject({
    verdict: 'fail',
    step: 0,
    events: 100,
    message: 'the script did not end within 100 events, the most that a run may have',
  });
});
