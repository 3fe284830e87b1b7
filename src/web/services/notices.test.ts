import { expect, test } from 'vitest';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { offerExperiments } from './commands/offeredExperiments.ts';

test('Undo and Redo name their action', async () => {
  const { session, state } = await openTestPage('view=sandbox');
  const { actions, playback } = session;
  playback.setKeepSending(true);
  actions.perform({ type: 'crash', node: 2 }, 'Crashed S2.');
  actions.perform({ type: 'restart', node: 2 }, 'Restarted S2.');
  const notices = [actions.undo, actions.undo, actions.redo, actions.undo, actions.undo].map(
    (press) => {
      press();
      return state().toast.text;
    },
  );
  expect(notices).toEqual([
    'Undone: Restarted S2.',
    'Undone: Crashed S2.',
    'Redone: Crashed S2.',
    'Undone: Crashed S2.',
    'Undone: Switched on Keep sending.',
  ]);
});

test.each(PROTOCOL_NAMES)(
  'in %s, an experiment says that it has replaced a run only if the user has acted in it',
  { tags: ['slow'] },
  async (protocol) => {
    const { session, state, frames } = await openTestPage(`view=sandbox&protocol=${protocol}`);
    const [first, second] = offerExperiments(session, state().scenario.cluster);
    for (const experiment of [first, second]) {
      experiment.play();
      frames(2);
      expect(state().toast).toBeNull();
    }

    session.actions.perform({ type: 'crash', node: 1 }, 'Crashed S1.');
    const { world } = state().snapshot;
    first.play();
    expect(state().toast).toMatchObject({
      text: 'The experiment has replaced your run.',
      undo: true,
    });
    session.actions.undo();
    expect(state().snapshot.world).toBe(world);
  },
);

test.each(PROTOCOL_NAMES)(
  'Be the network says that it plays basic Paxos only if it replaces a run of another protocol: %s',
  async (protocol) => {
    const { session, state } = await openTestPage(`view=sandbox&protocol=${protocol}`);
    offerExperiments(session, state().scenario.cluster)
      .find(({ title }) => title === 'Be the network')
      .play();
    if (protocol !== 'pmmc') return expect(state().toast).toBeNull();
    expect(state().toast).toMatchObject({
      text: 'Be the network plays basic Paxos, without a leader.',
      undo: true,
    });
    session.actions.undo();
    expect(state().scenario.cluster.protocol).toBe(protocol);
  },
);

test.each(['basic', 'multi', 'pmmc'])(
  'an experiment in %s says that it sets the user’s timeouts and network aside, and Undo brings them back',
  async (protocol) => {
    const { session, state } = await openTestPage(`view=sandbox&protocol=${protocol}`);
    const play = () => offerExperiments(session, state().scenario.cluster)[0].play();
    openNewRun(session, {}, { clerkRetry: 77 });
    play();
    expect(state().toast).toMatchObject({
      text: 'The experiment runs without your timeouts.',
      undo: true,
    });
    await session.actions.undo();
    await expect.poll(() => state().snapshot.world.timerMs.clerkRetry).toBe(77);

    const weather = { ...state().snapshot.world.weather, loss: 0.3 };
    session.actions.perform({ type: 'weather', weather }, 'Changed the network conditions.');
    play();
    expect(state().toast.text).toBe(
      'The experiment has replaced your run, and runs without your timeouts and network conditions.',
    );
  },
);

test('the notice of an action goes when another branch is shown', async () => {
  const { session, state } = await openTestPage('view=sandbox');
  session.actions.perform({ type: 'crash', node: 2 }, 'Crashed S2.');
  const [main] = state().branches;
  session.actions.perform({ type: 'crash', node: 3 }, 'Crashed S3.', 0);
  expect(state().toast).not.toBeNull();
  session.branches.show(main.id);
  expect(state().toast).toBeNull();
});
