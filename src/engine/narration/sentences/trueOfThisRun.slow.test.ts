import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { asText, says } from '#testing/captions.testkit';
import { findFalseSentences, observeRun } from '#testing/claims/outcome.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';

test('each of several lost heartbeats is told without a count', () => {
  const run = openRun({ protocol: 'multi' });
  const findHeartbeat = () =>
    run
      .state()
      .snapshot.world.wires.find(({ to, message }) => to === 1 && message.kind === 'heartbeat');
  for (const _ of range(3)) {
    while (!findHeartbeat()) run.step();
    run.act({ type: 'drop', wire: findHeartbeat().id });
    run.session.playback.finish();
    expect(run.caption()).toBe(asText(says.heartbeatLost(), '.'));
  }
});

test('a Get under a lease is never called applied', () => {
  const run = openRun({ protocol: 'pmmc', improvements: ['lease'] });
  run.call();
  run.goByPhase();
  run.call(0, 'get');
  const captions = run.goByPhase().map(({ caption }) => caption);
  expect(captions).toContain('S3 replies to C1 under its lease, without a slot for “get a”.');
  expect(captions.join()).not.toMatch(/applie[sd]/);
});

test.each([
  ['multi', 3],
  ['multi', 7],
  ['pmmc', 3],
  ['pmmc', 7],
])(
  'in %s with %i servers, a run that loses all requests ends on its open elections',
  (protocol, peers) => {
    const run = openRun({ protocol, peers });
    const { weather } = run.state().snapshot.world;
    run.act({ type: 'weather', weather: { ...weather, loss: 1 } });
    run.session.playback.finish();
    expect(run.caption()).toMatch(/trying to get elected, but too few promises have arrived\.$/);
    expect(findFalseSentences(run.caption(), observeRun(run))).toEqual([]);
  },
);
