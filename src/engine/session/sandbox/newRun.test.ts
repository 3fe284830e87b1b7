import { describe, expect, test } from 'vitest';
import { keyedHash, randomIntBetween } from '#lib/random';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { asText, says } from '#testing/captions.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { encodeScenario } from '../../scenario/format/encode.ts';
import { decodeScenario } from '../../scenario/format/index.ts';
import { getActiveLeaders } from '../../snapshot/leaderView.ts';
import { chooseRoute, DEFAULT_REQUEST_OPTIONS } from '../state/requestOptions.ts';
import { createEmptyScenario, createSandboxScenario, openNewRun, startOver } from './newRun.ts';

test.each([
  [
    { protocol: 'basic', peers: 1, clerks: 0, preemption: 'wait' },
    { announce: 'once', tellDone: 'own' },
  ],
  [
    { protocol: 'basic', peers: 9, clerks: 3, preemption: 'wait' },
    { announce: 'until-answered', tellDone: 'all' },
  ],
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
      expect(caption()).toContain(
        asText(
          says.firstLeader({ server: `S${getActiveLeaders(snapshot)}` }),
          '. ',
          says.requestInvited(),
        ),
      );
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

testSeeds('Start over leaves no fault, bug, network condition or chosen server', 60, (seed) => {
  let draws = 0;
  const pick = (all) => all[randomIntBetween(keyedHash(seed, draws++), 0, all.length - 1)];
  const protocol = pick(PROTOCOL_NAMES);
  const options = { protocol, peers: pick([3, 4, 5]), clerks: pick([1, 2, 3]) };
  const { session, state, put } = openTestSandbox(options);
  const fresh = state();
  const servers = fresh.snapshot.world.nodes.map(({ address }) => address);
  const clients = fresh.snapshot.world.clerks.map(({ address }) => address);
  const autoplay = pick([true, false]);
  session.setRequestOptions({ ...fresh.requestOptions, autoplay });
  const act = (event) => session.actions.perform(event, '');
  const changeNetwork = (change) =>
    act({ type: 'weather', weather: { ...state().snapshot.world.weather, ...change } });
  const moves = [
    () => put(),
    () => session.playback.step(),
    () => act({ type: pick(['crash', 'pause']), node: pick(servers) }),
    () => act({ type: 'deaf', nodes: [pick(servers)] }),
    () => act({ type: 'cut', link: { from: 1, to: pick(servers.slice(1)) } }),
    () => act({ type: 'partition', groups: [servers.slice(0, 1), servers.slice(1)] }),
    () => act({ type: 'hold', wire: state().snapshot.world.wires[0]?.id ?? 0 }),
    () => act({ type: 'rules', broken: [pick(pick(getProtocol(protocol).bugs).rules).id] }),
    () => changeNetwork({ [pick(['loss', 'replyLoss', 'duplicate'])]: 0.3 }),
    () => changeNetwork({ delay: [5, 40] }),
    () => session.setRequestOptions({ ...state().requestOptions, only: true }),
    () =>
      session.setRequestOptions(
        chooseRoute(state().requestOptions, state(), pick(clients), pick(servers)),
      ),
    // A new run inherits the network conditions, which are then part of its scenario.
    () => openNewRun(session, { peers: options.peers }),
  ];
  for (let count = 0; count < 20; count++) pick(moves)();
  session.playback.pause();
  const used = state();
  const undo = session.keepRun();

  startOver(session);
  expect(state().snapshot).toEqual(fresh.snapshot);
  expect(state().scenario).toEqual(fresh.scenario);
  expect(state().requestOptions).toEqual({ ...DEFAULT_REQUEST_OPTIONS, autoplay });

  undo();
  expect([state().snapshot, state().requestOptions]).toEqual([used.snapshot, used.requestOptions]);
});

test('Start over keeps the speed and the protocol’s settings', () => {
  const settings = { protocol: 'multi', preemption: 'backoff', sync: 'logs' };
  const { session, state } = openTestSandbox(settings);
  session.playback.setSpeed(0.5);
  startOver(session);
  expect(state()).toMatchObject({ speed: 0.5, scenario: { cluster: settings } });
});
