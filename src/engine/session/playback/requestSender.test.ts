import { range } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { asText, inOrder, says, startsWith, wholeCaption } from '#testing/captions.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { FRAMES_PER_SECOND, openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { addClient } from '../../../web/panels/key-value/addClient.ts';
import { getSlotHistory } from '../../narration/facts/slots/slotHistory.ts';
import { getReplicaViews } from '../../snapshot/keyValue.ts';
import { getHighestMin, getLogProgress } from '../../snapshot/logMarkers.ts';
import { getShownPicture } from '../state/lookBack.ts';
import { getCaptionSubject } from '../views/subject.ts';

describe.each(PROTOCOL_NAMES)('Keep sending in %s', (protocol) => {
  test('a request takes about four seconds, under one caption and one server’s machines', {
    tags: ['slow'],
  }, () => {
    const { state, caption, playRequests } = openBusySandbox({ protocol }, 0.01);
    // The first move of Min has a caption of its own.
    playRequests(6);
    const shown = new Set<string>();
    const frameCount = playRequests(5, () =>
      shown.add(`${caption()} ${getCaptionSubject(state()).server}`),
    );
    expect(frameCount / FRAMES_PER_SECOND / 5).toBeCloseTo(4, 0);
    expect([...shown]).toEqual([expect.stringMatching(startsWith(says.allServersUp(), '.'))]);
  });

  test('on a lossy network, the caption does not say that the stores keep up', () => {
    const { state, caption, act, playRequests } = openBusySandbox({ protocol });
    act({ type: 'weather', weather: { ...state().snapshot.world.weather, loss: 0.3 } });
    const shown = new Set<string>();
    playRequests(3, () => shown.add(caption()));
    expect([...shown].join()).toContain('A request may need several tries.');
    expect([...shown].join()).not.toContain('keeps up');
  });

  test('it rests without a majority, and resumes with the repair', { tags: ['slow'] }, () => {
    const { state, caption, act, playUntil, playRequests } = openBusySandbox({ protocol });
    playRequests(2);
    act({ type: 'crash', node: 1 });
    act({ type: 'crash', node: 2 });
    playUntil(() => !state().playing);
    expect(caption()).toMatch(/only 1 of 3 servers is up.* C1 .*waiting/);
    act({ type: 'restart', node: 2 });
    playRequests(3);
    expect(caption()).toMatch(/^S1 is down\./);
  });

  test('Next phase takes a routine request as one stop, at its answer', () => {
    const { session, state, calls } = openBusySandbox({ protocol });
    for (const count of [1, 2, 3]) {
      expect(session.playback.nextPhase()).toBe(true);
      expect(calls().filter(({ returnedAt }) => returnedAt !== null)).toHaveLength(count);
      expect(calls()).toHaveLength(count);
      expect(state().captionTopic).toBe('routine');
    }
  });

  test('the run replays exactly, with the switch off', { tags: ['slow'] }, async () => {
    const { session, state, act, playRequests } = openBusySandbox({ protocol, clerks: 2 });
    playRequests(3);
    act({ type: 'crash', node: 2 });
    playRequests(3);
    const { scenario, snapshot, eventIndex } = state();
    const { path } = session.record.getCurrentRun();
    expect(await session.openRunPath(scenario, null, path, eventIndex, null)).toBeNull();
    expect(state().snapshot).toEqual(snapshot);
    expect(state().keepsSending).toBe(false);
  });

  testSeeds('the stores agree once random faults are mended', 12, (seed) => {
    const pick = createPicker(seed);
    const sandbox = openBusySandbox({ protocol, peers: pick([3, 4, 5]), clerks: pick([1, 2, 3]) });
    const { state, frames, act } = sandbox;
    const faults = createFaults(() => state().snapshot.world, act, pick);
    for (let fault = 0; fault < 10; fault++) {
      frames(1 + pick(20));
      expect(getShownPicture(state(), false)).toBe('messages');
      const { nodes, clerks } = state().snapshot.world;
      const saysAllAreUp = says.allServersUp().test(sandbox.caption());
      expect(saysAllAreUp && nodes.some(({ status }) => status !== 'up')).toBe(false);
      const clients = clerks.map(({ address }) => address);
      const isolate = () => faults.cutOff(pick(nodes).address, clients);
      pick([isolate, faults.drop, faults.toggleServer, faults.toggleServer])();
    }
    faults.repair();
    sandbox.expectRecovery();
  });

  for (const node of [1, 2, 3])
    test(`no caption flickers, whenever S${node} crashes and restarts`, { tags: ['slow'] }, () => {
      for (const delay of sampleCases(range(0, 4 * FRAMES_PER_SECOND, 9))) {
        const { state, frames, caption, act, playRequests } = openBusySandbox({ protocol }, 0.01);
        const listApplied = () => getReplicaViews(state().snapshot).map(({ applied }) => applied);
        playRequests(2);
        for (const type of ['crash', 'restart'] as const) {
          frames(delay);
          act({ type, node });
          const highest = Math.max(...listApplied());
          const shown = [];
          playRequests(5, () => {
            if (says.caughtUp().test(caption()))
              expect(listApplied()[node - 1]).toBeGreaterThanOrEqual(highest);
            const text = caption();
            if (shown.at(-1)?.text !== text) shown.push({ text, frameCount: 0 });
            shown.at(-1).frameCount++;
          });
          const brief = shown.slice(0, -1).filter((one) => one.frameCount < FRAMES_PER_SECOND);
          expect(brief, `${type} after ${delay} frames: ${JSON.stringify(shown)}`).toEqual([]);
        }
      }
    });

  for (const missed of [10, 100])
    test(`catching up on ${missed} requests is one entry, takes at most five seconds, and then the pace is as before`, {
      tags: missed > 10 ? ['slow', 'soak'] : ['slow'],
    }, () => {
      const { session, state, act, playRequests, playUntil } = openBusySandbox({ protocol });
      act({ type: 'crash', node: 1 });
      playRequests(missed);
      session.playback.setSpeed(0.01);
      act({ type: 'restart', node: 1 });
      const listApplied = () => getReplicaViews(state().snapshot).map(({ applied }) => applied);
      const highest = Math.max(...listApplied());
      const frameCount = playUntil(() => listApplied()[0] >= highest);
      expect(frameCount / FRAMES_PER_SECOND).toBeLessThanOrEqual(5);
      playRequests(1);
      const { entries } = getSlotHistory(state(), { minEntries: 50 });
      const catchUps = entries.filter(
        ({ kind, decisions }) => kind === 'catchUp' && decisions.some(({ server }) => server === 1),
      );
      expect(catchUps).toHaveLength(1);
      expect(playRequests(3) / FRAMES_PER_SECOND / 3).toBeCloseTo(4, 0);
    });

  for (const missed of sampleCases([5, 20, 100]))
    test(`catching up on ${missed} requests takes at most five seconds, also with a second server down`, {
      tags: ['slow'],
    }, () => {
      for (const second of [2, 3]) {
        const { session, state, caption, act, playRequests, playUntil } = openBusySandbox({
          protocol,
        });
        act({ type: 'crash', node: 1 });
        playRequests(missed);
        act({ type: 'crash', node: second });
        playUntil(() => !state().playing);
        session.playback.setSpeed(0.01);
        act({ type: 'restart', node: 1 });
        const frameCount = playUntil(
          () => getReplicaViews(state().snapshot)[0].applied >= missed - 1,
        );
        expect(frameCount / FRAMES_PER_SECOND, `S${second}: ${caption()}`).toBeLessThanOrEqual(5);
      }
    });

  test('a server catches up on 100 requests', { tags: ['slow', 'soak'] }, () => {
    const { act, playRequests, expectRecovery } = openBusySandbox({ protocol });
    act({ type: 'crash', node: 3 });
    playRequests(100);
    act({ type: 'restart', node: 3 });
    expectRecovery();
  });
});

test('a crash is told once, and the restart has its catch-up and then what that frees', {
  tags: ['slow'],
}, () => {
  const { state, act, listCaptions, playRequests } = openBusySandbox();
  playRequests(2);
  act({ type: 'crash', node: 3 });
  expect(listCaptions(3)).toEqual([
    expect.stringMatching(wholeCaption(says.crashed({ server: 'S3' }))),
    expect.stringMatching(says.stillMajority({ servers: 'S1 and S2' })),
    asText(
      'S3 is down. A majority can still decide, but ',
      says.holdsUpCollection({ server: 'S3' }),
      '.',
    ),
  ]);
  const min = getHighestMin(state().snapshot);
  playRequests(3);
  expect(getHighestMin(state().snapshot)).toBe(min);
  act({ type: 'restart', node: 3 });
  expect(listCaptions(3)).toEqual([
    'S3 restarts from its disk.',
    expect.stringMatching(wholeCaption(says.catchingUp({ server: 'S3', slots: '6 instances' }))),
    expect.stringMatching(
      wholeCaption(says.caughtUp({ server: 'S3' }), /.* forgotten everything up to instance 8/),
    ),
    expect.stringMatching(startsWith(says.allServersUp())),
  ]);
});

test.each([
  ['basic', 'Every server is done with instance 0, so S1 has forgotten it and raised its Min.'],
  ['multi', 'Every server has applied slot 1, so S2 has cleared it from its log.'],
])(
  'in %s, the first move of Min is explained once',
  { tags: ['slow'] },
  (protocol, explanation) => {
    const usual = expect.stringMatching(startsWith(says.allServersUp(), '.'));
    const { session, listCaptions, playRequests } = openBusySandbox({ protocol });
    playRequests(1);
    expect(listCaptions(7)).toEqual([usual, explanation, usual]);

    // Min has moved before, as it may have in the steps that lead up to Keep sending.
    session.playback.setKeepSending(false);
    session.playback.setKeepSending(true);
    expect(listCaptions(7).filter((text) => text.startsWith('Every server'))).toHaveLength(1);
  },
);

test('the caption names a hole that the user’s proposal leaves', () => {
  const { act, listCaptions } = openBusySandbox();
  act({ type: 'call', node: 2, request: { type: 'start', seq: 5, value: 'X' } });
  expect(listCaptions(1).join()).toMatch(/are holes, because instance 5/);
});

test('a proposer’s crash is told before the next request, and again after a rewind', {
  tags: ['slow'],
}, () => {
  const { session, act, awaitMessage, listCaptions } = openBusySandbox();
  awaitMessage('accept');
  act({ type: 'crash', node: 1 });
  const captions = listCaptions(1);
  expect(captions).toEqual([
    expect.stringMatching(wholeCaption(says.crashed({ server: 'S1' }))),
    expect.stringMatching(
      wholeCaption(says.requestResent({ client: 'C1', value: 'a=1', server: 'S2' })),
    ),
    expect.stringMatching(
      wholeCaption(
        says.hole({ place: 'Instance 0' }),
        asText(', ', says.decidedFirst({ place: 'instance 1' })),
      ),
    ),
    'S2 proposes a no-op for the hole in instance 0.',
    asText(says.voteReported({ place: 'instance 0', value: 'a=1' }), ', so S2 must propose it.'),
    expect.stringMatching(says.appliedOnce()),
    expect.stringMatching(/^S1 is down/),
  ]);
  session.playback.goToStart();
  session.playback.playOn();
  expect(listCaptions(2).slice(1)).toEqual(captions);
});

test('a pause changes none of a recovery’s captions', { tags: ['slow'] }, () => {
  const [played, paused] = [false, true].map((pauses) => {
    const { session, caption, act, playRequests } = openBusySandbox({ protocol: 'multi' });
    act({ type: 'crash', node: 2 });
    const shown = new Set([caption()]);
    playRequests(1, () => {
      shown.add(caption());
      if (!pauses) return;
      session.playback.pause();
      session.playback.playOn();
    });
    return [...shown];
  });
  expect(played.join()).toMatch(
    inOrder(
      'starts an election',
      says.elected({ server: /S\d/ }),
      says.tookOver(),
      /S2 is down\. S[13] leads/,
    ),
  );
  expect(paused).toEqual(played);
});

test('a paused request is told by its phase, also when it is reopened on a heartbeat', () => {
  const { session, state, caption, playUntil } = openBusySandbox({ protocol: 'pmmc' }, 0.01);
  playUntil(() => session.record.isRoutineAt(state().eventIndex));
  session.playback.pause();
  const paused = caption();
  expect(paused).toMatch(/\w=\d/);
  session.playback.seek(state().eventIndex);
  session.playback.showPhaseCaption();
  expect(caption()).toBe(paused);
});

test('followers that learn a slot as usual do not catch up because of a release', {
  tags: ['slow'],
}, () => {
  const { act, awaitMessage, playRequests, listCaptions } = openBusySandbox({ protocol: 'multi' });
  playRequests(2);
  const wire = awaitMessage('accept');
  act({ type: 'hold', wire });
  playRequests(2);
  act({ type: 'release', wire });
  expect(listCaptions(1).join()).not.toMatch(/catch(es|ing) up/);
});

test('the outcome names all that came of several drops', () => {
  const { state, act, awaitMessage, listCaptions } = openBusySandbox();
  awaitMessage('promise');
  for (const { id } of state().snapshot.world.wires) act({ type: 'drop', wire: id });
  expect(listCaptions(1).at(-2)).toMatch(/tried again/);
});

test('a request first tries the server that last answered, unless the user has chosen one', () => {
  const { session, calls, act, playRequests } = openBusySandbox();
  act({ type: 'crash', node: 1 });
  playRequests(1);
  session.setRequestOptions({
    sender: null,
    firstServers: { 101: 3 },
    only: false,
    autoplay: true,
  });
  playRequests(1);
  expect(calls().map(({ tries }) => tries[0].servers)).toEqual([[1], [2], [3]]);
});

test('the user’s own request goes next', () => {
  const { put, calls, playRequests } = openBusySandbox();
  put();
  playRequests(2);
  expect(calls().map(({ value }) => value)).toEqual(['1', 'x', '3']);
});

test('Undo takes back the last fault and goes on, and then takes back the switch', () => {
  const { session, state, calls, act, playRequests } = openBusySandbox();
  playRequests(2);
  const { snapshot } = state();
  act({ type: 'crash', node: 3 });
  playRequests(3);
  session.actions.undo();
  expect(state().snapshot).toEqual(snapshot);
  playRequests(2);
  session.actions.undo();
  expect(calls()).toEqual([]);
  expect(state()).toMatchObject({ keepsSending: false, playing: false, undoable: 0 });
});

test('after a rewind it plays the recorded requests, and then new ones', () => {
  const { session, state, calls, playRequests } = openBusySandbox({ protocol: 'multi' });
  playRequests(3);
  const answered = calls().slice(0, 3);
  session.playback.goToStart();
  session.playback.playOn();
  playRequests(6);
  expect(calls().slice(0, 3)).toEqual(answered);
  expect(state().branches).toHaveLength(1);
});

test('it goes on after a click on a message that has arrived', () => {
  const { session, state, playRequests, expectRecovery } = openBusySandbox({ clerks: 2 });
  playRequests(3);
  const { id, endEventIndex } = state().trace.messages.findLast(({ fate }) => fate === 'received');
  session.actions.perform({ type: 'drop', wire: id }, '', endEventIndex - 1);
  playRequests(3);
  expect(state().trace.messages[id - 1].fate).toBe('dropped');
  expectRecovery();
});

test('aiming at the messages slows them down', () => {
  const { session, playRequests } = openBusySandbox({}, 0.02);
  const usualFrames = playRequests(1);
  expect(playRequests(1, session.playback.noteAiming)).toBeGreaterThan(2 * usualFrames);
});

test('the arrows of an opened column outlast the next request', () => {
  const { session, state, playRequests } = openBusySandbox();
  session.choosePicture('instances');
  session.lookAt({ showsMessages: true });
  playRequests(2);
  expect(getShownPicture(state(), false)).toBe('messages');
});

test('it switches itself off after 200 requests with short values', { tags: ['slow'] }, () => {
  const { state, calls, playUntil } = openBusySandbox({}, 5);
  playUntil(() => !state().playing);
  expect(calls()).toHaveLength(200);
  expect(state().keepsSending).toBe(false);
  expect(state().toast?.text).toContain('off after 200 requests');
  expect(getReplicaViews(state().snapshot)[0].entries.join(' ')).toMatch(/^a,..? b,..? c,..?$/);
});

test.each(PROTOCOL_NAMES)('a switch that sends nothing costs no Undo in %s', (protocol) => {
  const { session, state, put, playOut } = openTestSandbox({ protocol });
  session.actions.perform({ type: 'crash', node: 2 }, '');
  put();
  session.actions.perform({ type: 'crash', node: 3 }, '');
  playOut();
  session.playback.setKeepSending(true);
  session.playback.setKeepSending(false);
  session.actions.undo();
  expect(state().snapshot.world.nodes.map(({ status }) => status)).toEqual(['up', 'crashed', 'up']);
});

test.each([true, false])(
  'adding a client keeps the switch on, with playing %s',
  async (playing) => {
    const { session, state, playRequests } = openBusySandbox();
    playRequests(1);
    if (!playing) session.playback.pause();
    await addClient(session);
    expect(state().snapshot.world.clerks).toHaveLength(2);
    expect(state()).toMatchObject({ keepsSending: true, playing });
  },
);

test.each(['crash', 'drop'])(
  'a catch-up stays fast after a further %s',
  { tags: ['slow'] },
  (type) => {
    const { session, state, frames, act, playRequests, playUntil } = openBusySandbox();
    act({ type: 'crash', node: 3 });
    playRequests(18);
    session.playback.setSpeed(0.01);
    act({ type: 'restart', node: 3 });
    frames(2);
    act(type === 'crash' ? { type, node: 2 } : { type, wire: state().snapshot.world.wires[0].id });
    const frameCount = playUntil(() => getLogProgress(state().snapshot, 3).applied >= 17);
    expect(frameCount / FRAMES_PER_SECOND).toBeLessThanOrEqual(5);
  },
);

test.each([
  [{ type: 'cut', link: { from: 1, to: 3 } }, 'S3 is still behind'],
  [{ type: 'deaf', nodes: [3] }, 'S3 is still behind'],
  [{ type: 'pause', node: 3 }, 'S3 is suspended'],
])('a routine request after %j says “%s”', (fault, words) => {
  const { act, listCaptions } = openBusySandbox();
  act(fault);
  expect(listCaptions(2).at(-1)).toContain(words);
});
