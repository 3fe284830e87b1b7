import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOLS } from '#testing/engine/faultyRuns.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createPicker } from '#testing/engine/randomFaults.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { startWorkload } from '../../../web/panels/key-value/workload.ts';
import { findNextChange, hasBusyClient, hasMessageInFlight } from '../../history/visibleChanges.ts';
import { findStopToPlay } from './rest.ts';

const getCursor = ({ session, state }) => ({ ...session.record, ...state() });
const countAnswers = ({ state }) =>
  state().snapshot.facts.calls.filter(({ returnedAt }) => returnedAt !== null).length;

function send({ session, state }, calls, perSecond) {
  const clerks = state().snapshot.world.clerks.map(({ address }) => address);
  expect(startWorkload(session, { clerks, calls, perSecond, keys: 2 })).toBeNull();
  session.playback.pause();
}

function goToEnd(run) {
  run.session.playback.finish();
  for (let frame = 0; frame < 1000 && run.state().work; frame++) run.frames(1);
  expect(findStopToPlay(getCursor(run))).toBeNull();
}

describe.each(PROTOCOLS)('in %s', (protocol) => {
  test.each(sampleCases(range(3, 10)))('Go to end answers every request to %i servers', (peers) => {
    const pick = createPicker(protocol, peers);
    const clerks = 2 + pick(3);
    const run = openRun({ protocol, peers, clerks });
    send(run, 3, pick([0.5, 1, 2, 1000]));
    goToEnd(run);
    expect(countAnswers(run)).toBe(3 * clerks);
    expect(hasBusyClient(run.state().snapshot.world)).toBe(false);
  });

  test('Step and Go to end pass a pause that is longer than one press simulates', () => {
    const run = openRun({ protocol, peers: 9 });
    send(run, 2, 0.1);
    while (countAnswers(run) === 0) run.step();
    while (hasMessageInFlight(run.state().snapshot.world)) run.step();
    expect(findNextChange(getCursor(run))).not.toBeNull();
    goToEnd(run);
    expect(countAnswers(run)).toBe(2);
  });

  test.each([
    ['has no majority', [3, 4, 5].map((node) => ({ type: 'crash', node }))],
    ['is out of the client’s reach', [{ type: 'partition', groups: [[1, 2, 3, 4, 5], [101]] }]],
  ])('a run rests with requests left if the cluster %s', (_, faults) => {
    const run = openRun({ protocol, peers: 5 });
    for (const fault of faults) run.act(fault);
    send(run, 3, 1);
    goToEnd(run);
    expect(countAnswers(run)).toBe(0);
  });
});

test.each(['multi', 'pmmc'])('in %s, Go to end waits for a slow client’s retry', (protocol) => {
  const run = openRun({ protocol, peers: 9 });
  const { scenario } = run.state();
  const timers = { ...scenario.cluster.timers, clerkRetry: 2000 };
  run.session.open({ ...scenario, cluster: { ...scenario.cluster, timers } });
  run.session.playback.electFirstLeader();
  run.call();
  for (const { id, from } of run.state().snapshot.world.wires)
    if (from === 101) run.act({ type: 'drop', wire: id });
  goToEnd(run);
  expect(countAnswers(run)).toBe(1);
  expect(run.state().snapshot.world.now).toBeGreaterThan(2_000_000);
});
