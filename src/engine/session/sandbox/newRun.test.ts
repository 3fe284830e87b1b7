import { describe, expect, test } from 'vitest';
import { says } from '#testing/captions.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { decodeScenario } from '../../scenario/format';
import { encodeScenario } from '../../scenario/format/encode';
import { getActiveLeaders } from '../../snapshot/leaderView';
import { createEmptyScenario, createSandboxScenario, openNewRun } from './newRun';

test.each([
  [{ protocol: 'basic', peers: 1, clerks: 0, preemption: 'wait' }, { tellDone: 'all' }],
  [{ protocol: 'basic', peers: 9, clerks: 3, preemption: 'wait' }, { announce: 'until-answered' }],
  [{ protocol: 'multi', peers: 5, clerks: 0, preemption: 'retry' }, { preemption: 'retry' }],
] as const)('a new run is idle and can be saved as a file: %o', (asked, settings) => {
  const begun = createEmptyScenario(asked);
  expect(begun.cluster).toMatchObject({ edition: 3, peers: asked.peers, ...settings });
  const { state } = createTestSession(begun);
  expect(state()).toMatchObject({ playing: false, eventIndex: 0 });
  expect(state().snapshot.world.nodes).toHaveLength(asked.peers);
  const read = decodeScenario(encodeScenario(begun));
  expect(read).toMatchObject({ ok: true, scenario: begun });
});

describe.each(['multi', 'pmmc'] as const)('a new run under %s', (protocol) => {
  test.each([{ peers: 1 }, { peers: 3 }, { peers: 5 }, { peers: 9 }, { peers: 5, spare: 1 }])(
    'has one leader, whom a Put does not unseat: %o',
    (options) => {
      const { state, caption, put, playOut } = openTestSandbox({ protocol, ...options });
      const { snapshot, eventIndex: elected } = state();
      expect(state()).toMatchObject({ playing: false, undoable: 0, scenario: { script: [] } });
      expect(getActiveLeaders(snapshot)).toHaveLength(1);
      expect(caption()).toContain(`S${getActiveLeaders(snapshot)} has been elected leader. Press`);
      put();
      playOut();
      const later = state().trace.notables.filter(({ eventIndex }) => eventIndex > elected);
      expect(later.map(({ kind }) => kind).join()).not.toMatch(/elect|stepDown/);
      expect(state().snapshot.facts.calls[0].tries).toHaveLength(1);
    },
  );

  test('shows the election on Back', () => {
    const { session, state, caption } = openTestSandbox({ protocol });
    const captions = [];
    while (state().eventIndex > 0) {
      session.playback.stepBackToChange();
      captions.push(caption());
    }
    expect(captions.join()).toMatch(/leads with|scout for .* has promises/);
    expect(caption()).not.toMatch(says.elected());
  });

  test('is replayed to the same state, while its scenario alone opens before the election', async () => {
    const { session, state } = openTestSandbox({ protocol });
    const { scenario, snapshot, eventIndex } = state();
    await session.openRunPath(
      scenario,
      null,
      session.record.getCurrentRun().path,
      eventIndex,
      null,
    );
    expect(state().snapshot).toEqual(snapshot);
    session.open(scenario, null);
    expect(state().length).toBe(0);
  });

  test('keeps the user’s network, and stays at the start if that elects nobody', () => {
    const { session, state } = openTestSandbox({ protocol });
    const weather = { ...state().snapshot.world.weather, delay: [5, 15], loss: 1 };
    session.actions.perform({ type: 'weather', weather }, '');
    openNewRun(session, { peers: 5 });
    expect([state().snapshot.world.weather, state().length]).toEqual([weather, 0]);
    expect(decodeScenario(encodeScenario(state().scenario)).ok).toBe(true);
  });
});

test('a new run’s network is even, also after a stored run with the former default', () => {
  const sandbox = createSandboxScenario();
  expect(sandbox.cluster.network.delay).toEqual([10, 10]);
  const network = { ...sandbox.cluster.network, delay: [8, 12] };
  const { session, state } = createTestSession({
    ...sandbox,
    cluster: { ...sandbox.cluster, network },
  });
  openNewRun(session, { peers: 5 });
  expect(state().snapshot.world.weather.delay).toEqual([10, 10]);
});
