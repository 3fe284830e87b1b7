import { expect, test } from 'vitest';
import { getReplicaViews } from '#engine/snapshot/keyValue';
import { says } from '#testing/captions.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { getLogProgress } from '../../snapshot/logMarkers.ts';
import { listIdleKeepers } from '../facts/slots/minFacts.ts';

const listKeepers = ({ snapshot, scenario }) => listIdleKeepers(snapshot, scenario.cluster);

/** Crashes the last servers, sends the requests, and restarts the last server. */
function recover(protocol, peers: number, crashed: number, requests: number) {
  const sandbox = openTestSandbox({ protocol, peers });
  const { session, state, frames } = sandbox;
  function finish(): void {
    session.playback.finish();
    while (state().playing || state().work) frames(1);
  }
  function put(): void {
    sandbox.put(0, [1, 2]);
    finish();
  }
  put();
  for (let node = peers; node > peers - crashed; node--)
    session.actions.perform({ type: 'crash', node }, '');
  for (let count = 0; count < requests; count++) put();
  session.actions.perform({ type: 'restart', node: peers }, '');
  finish();
  return { ...sandbox, put };
}

test.each(
  sampleCases([
    ['basic', 9, 2, 50],
    ['basic', 5, 2, 130],
    ['basic', 7, 3, 60],
    ['basic', 3, 1, 40],
    ['multi', 5, 2, 40],
    ['pmmc', 5, 2, 40],
  ]),
)(
  '%s with %i servers, %i of them down for %i requests, rests when all is applied',
  (protocol, peers, crashed, requests) => {
    const { state, caption } = recover(protocol, peers, crashed, requests);
    const replicas = getReplicaViews(state().snapshot);
    expect(replicas.at(-1).applied).toBe(replicas[0].applied);
    expect(replicas.at(-1).entries).toEqual(replicas[0].entries);
    expect(caption()).toMatch(says.caughtUp());
  },
  120_000,
);

test.each(sampleCases([3, 4, 5, 7].flatMap((peers) => [6, 25].map((count) => [peers, count]))))(
  'with %i servers, one more request clears the %i slots of an outage',
  (peers, requests) => {
    const { state, put } = recover('basic', peers, 1, requests);
    const countKept = (server: number): number => {
      const { done, firstKept } = getLogProgress(state().snapshot, server);
      return done + 1 - firstKept;
    };
    const keepers = listKeepers(state());
    expect(keepers).not.toEqual([]);
    for (const server of keepers) expect(countKept(server)).toBeGreaterThanOrEqual(requests);
    put();
    for (const server of keepers) expect(countKept(server)).toBeLessThanOrEqual(2);
    expect(listKeepers(state())).toEqual([]);
  },
);

test('no request is promised to clear the slots if a Done may come too late or be lost', () => {
  const { session, state } = recover('basic', 3, 1, 6);
  const { weather } = state().snapshot.world;
  for (const change of [
    { type: 'slow', nodes: [3] },
    { type: 'weather', weather: { ...weather, delay: [5, 30] } },
    { type: 'weather', weather: { ...weather, replyLoss: 0.3 } },
  ]) {
    expect(listKeepers(state())).not.toEqual([]);
    session.actions.perform(change, '');
    expect(listKeepers(state())).toEqual([]);
    session.actions.undo();
  }
});
