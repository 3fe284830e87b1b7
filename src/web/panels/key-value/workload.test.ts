import { expect, test } from 'vitest';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { startWorkload } from './workload.ts';

test.each([true, false])('a workload obeys the request options, autoplay %s', (autoplay) => {
  const { session, state } = openTestSandbox({ clerks: 2 });
  const clerks = state().snapshot.world.clerks.map(({ address }) => address);
  session.setRequestOptions({
    sender: null,
    firstServers: { 101: 3, 102: 3 },
    only: true,
    autoplay,
  });
  startWorkload(session, { clerks, calls: 3, perSecond: 100, keys: 3 });
  expect(state()).toMatchObject({ playing: autoplay, undoable: 1 });
  session.playback.finish();
  const { calls } = state().snapshot.facts;
  expect(calls.map(({ answeredBy }) => answeredBy)).toEqual([3, 3, 3, 3, 3, 3]);
  expect(Math.max(...calls.map(({ value }) => value.length))).toBe(1);
});
