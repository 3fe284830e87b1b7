import { sum } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { isRoutineMessage } from '#protocols/registry/presenters';
import { getProtocol, PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { anyOf, asText, inOrder, says, startsWith, wholeCaption } from '#testing/captions.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { getSlotFacts } from '../../safety/recordFacts.ts';
import { getFollowedProposer } from '../../snapshot/followedProposer.ts';
import { getLogCell } from '../../snapshot/logCells.ts';
import { DEFAULT_POLICY } from '../state/playerMachine.ts';
import { createReader, getReadingMs } from './pacing/readingTime.ts';

const ANSWER = wholeCaption(
  says.replyReceived({ client: 'C1', server: /S\d/ }),
  ': ',
  says.answered({ value: 'a=x' }),
);

const getCellStates = ({ snapshot }, slot = getProtocol(snapshot.protocol).first) =>
  snapshot.world.nodes.map(({ address }) => getLogCell(snapshot, address, slot).state);
const getShortest = (captions) => Math.min(...captions.slice(0, -1).map(({ ms }) => ms));
/** The new captions that were replaced before they could be read. */
function listUnread(captions) {
  const getNeededMs = createReader();
  return captions.slice(0, -1).filter(({ text, ms }) => ms < getNeededMs(text));
}
const getTotal = (captions) => sum(captions, ({ ms }) => ms);

describe.each(PROTOCOL_NAMES)('under %s', (protocol) => {
  const { first, hasLeader } = getProtocol(protocol);

  test.each([3, 5])('a Put with %i servers tells each milestone for its reading time', (peers) => {
    const { state, caption, put, playOut } = openTestSandbox({ protocol, peers });
    put();
    const captions = playOut(() => {
      const { facts } = state().snapshot;
      const { chosen, learned } = getSlotFacts(facts, first);
      expect(says.nowChosen().test(caption())).toBe(chosen.length > 0 && learned.length === 0);
      expect(ANSWER.test(caption())).toBe(facts.calls[0].returnedAt !== null);
    });
    const phase1 = hasLeader ? [] : [says.majorityPromised()];
    const reply = hasLeader ? [] : [/replies to C1/];
    expect(captions.map(({ text }) => text)).toEqual(
      [
        says.requestSent(),
        says.proposes({ value: 'a=x' }),
        ...phase1,
        says.nowChosen(),
        says.learnsChosen({ value: 'a=x' }),
        ...reply,
        ANSWER,
      ].map((pattern) => expect.stringMatching(pattern)),
    );
    expect(listUnread(captions)).toEqual([]);
  });

  test('a Put whose captions are familiar takes about a second for each drawn hop', {
    tags: ['slow'],
  }, () => {
    const { put, playOut } = openTestSandbox({ protocol });
    const totals = [1, 2, 3, 4, 5].map(() => {
      put();
      return getTotal(playOut());
    });
    expect(totals[4]).toBeGreaterThanOrEqual(4000);
    expect(totals[4]).toBeLessThanOrEqual(9000);
  });

  test('a catch-up on 20 slots is one stop, whose caption has the count and takes under 5 s', {
    tags: ['slow'],
  }, () => {
    const { session, state, caption, put, playOut } = openTestSandbox({ protocol });
    session.actions.perform({ type: 'crash', node: 1 }, '');
    for (let i = 0; i < 20; i++) {
      put(0, [2, 3]);
      session.playback.finish();
      playOut();
    }
    session.actions.perform({ type: 'restart', node: 1 }, '');
    const { eventIndex } = state();
    const played = playOut();
    const catchUps = played.filter(({ text }) => /catch(es|ing) up/.test(text));
    expect(catchUps.map(({ text }) => text)).toEqual([expect.stringMatching(/^S1 .* 20 /)]);
    expect(catchUps[0].ms).toBeLessThan(5000);
    expect(played.length).toBeLessThan(7);
    expect(getCellStates(state(), first + 10)[0]).toMatch(/decided|forgotten/);

    session.playback.seek(eventIndex);
    const stepped = [];
    while (session.playback.nextPhase()) stepped.push(caption());
    // In Multi-Paxos the catch-up takes one instant, so its stop is the last and has the outcome.
    const outcome = played.at(-1).text;
    expect(
      stepped.filter((text) => anyOf('catches up', says.catchingUp(), says.caughtUp()).test(text)),
    ).toEqual(protocol === 'multi' ? [outcome] : [catchUps[0].text, outcome]);
    expect(stepped.length).toBeLessThan(8);
  });

  test('a crash, the retry and a restart are told, each for its reading time', {
    tags: ['slow'],
  }, () => {
    const { session, state, frames, put, playOut } = openTestSandbox({ protocol });
    put();
    frames(40);
    const node = getFollowedProposer(state().snapshot, first);
    session.actions.perform({ type: 'crash', node }, '');
    const captions = playOut();
    expect(captions.map(({ text }) => text).join()).toMatch(
      inOrder(
        'crashes',
        says.requestResent(),
        anyOf(says.retried({ client: 'C1' }), says.tookOver()),
        /\.$/,
      ),
    );
    expect(listUnread(captions)).toEqual([]);
    session.actions.perform({ type: 'restart', node }, '');
    expect(playOut()[0].text).toContain(`S${node} restarts`);
  });

  test('a faster speed does not linger, nor does a view that has not asked for it', {
    tags: ['slow'],
  }, () => {
    function play(speed, lingers) {
      const { session, put, playOut } = openTestSandbox({ protocol });
      session.playback.setSpeed(speed);
      session.playback.setPolicy({ ...DEFAULT_POLICY, pacesStops: lingers });
      put();
      return playOut();
    }
    expect(play(0.02, true)).toEqual(play(0.02, false));
    expect(getShortest(play(0.01, false))).toBe(1000);
  });

  test('at any speed, and after Go to end, a Put rests on its result', { tags: ['slow'] }, () => {
    const rests = [0.01, 1, 20, 'end'].map((speed) => {
      const { session, state, caption, put, playOut } = openTestSandbox({ protocol });
      put();
      if (speed === 'end') session.playback.finish();
      else session.playback.setSpeed(speed);
      playOut();
      expect(getCellStates(state())).toEqual(['decided', 'decided', 'decided']);
      expect([caption(), state().player]).toEqual([expect.stringMatching(ANSWER), 'resting']);
      const { eventIndex } = state();
      session.playback.finish();
      expect(state().eventIndex).toBe(eventIndex);
      return eventIndex;
    });
    expect(new Set(rests).size).toBe(1);
  });

  test('Play and Go to end rest at the same event if the request cannot finish', {
    tags: ['slow'],
  }, () => {
    const rests = [false, true].map((goesToEnd) => {
      const { session, state, caption, put, playOut } = openTestSandbox({ protocol });
      for (const node of [2, 3]) session.actions.perform({ type: 'crash', node }, '');
      put();
      if (goesToEnd) session.playback.finish();
      playOut();
      expect(caption()).toMatch(/only 1 of 3 servers is up.* C1 .*waiting/);
      const { eventIndex } = state();
      expect(session.playback.nextPhase()).toBe(false);
      return eventIndex;
    });
    expect(rests[0]).toBe(rests[1]);
  });

  test('Go to end finishes one client’s queue although another client is stuck', () => {
    const { session, state, put } = openTestSandbox({ protocol, clerks: 2 });
    session.actions.perform({ type: 'crash', node: 1 }, '');
    put(0, [1]);
    put(1);
    put(1);
    session.playback.finish();
    const { calls } = state().snapshot.facts;
    expect(calls.map(({ returnedAt }) => returnedAt !== null)).toEqual([false, true, true]);
  });

  test.each([
    { kind: 'instance', seq: first },
    { kind: 'cell', server: 2, seq: first },
    { kind: 'call', clerk: 101, id: 1 },
  ])('a selected $kind does not pin the panels after a new request', (selection) => {
    const { session, state, put, playOut } = openTestSandbox({ protocol });
    put();
    playOut();
    session.select(selection);
    put();
    playOut();
    expect(state()).toMatchObject({ selection: null });
    expect(state().getCurrentSlot()).toBe(first + 1);
  });
});

test('a caption needs half a second and a second for every four words, unless only its names differ from an earlier one', () => {
  expect(getReadingMs('A majority has accepted, so a=x is chosen.')).toBe(2500);
  const captions = [
    asText(says.proposes({ server: 'S1', value: 'a=x' }), '.'),
    'S3 proposes no-op.',
    'S1 rejects a=x.',
  ];
  expect(captions.map(createReader())).toEqual([1250, 0, 1250]);
});

test('messages travel throughout a Put, apart from one short wait', () => {
  const { state, put, playOut } = openTestSandbox({});
  put();
  let idleFrames = 0;
  playOut(() => {
    if (state().snapshot.world.wires.every(({ message }) => isRoutineMessage(message)))
      idleFrames++;
  });
  expect(idleFrames).toBeLessThan(10);
});

test('a catch-up on 100 instances takes under 5 s as well', { tags: ['slow', 'soak'] }, () => {
  const { session, put, playOut } = openTestSandbox({});
  session.actions.perform({ type: 'crash', node: 1 }, '');
  for (let i = 0; i < 100; i++) {
    put(0, [2, 3]);
    session.playback.finish();
    playOut();
  }
  session.actions.perform({ type: 'restart', node: 1 }, '');
  const [, catchUp, ...later] = playOut();
  expect(catchUp.text).toMatch(
    wholeCaption(says.catchingUp({ server: 'S1', slots: '100 instances' })),
  );
  expect(catchUp.ms).toBeLessThan(5000);
  expect(later.length).toBeLessThan(3);
});

test('a presented Put waits for Play, and then has the sandbox’s captions and pace', () => {
  const sandbox = openTestSandbox({});
  sandbox.put();
  const { session, state, put, playOut } = openTestSandbox({});
  session.playback.setPolicy({ afterAction: 'waits', playDrives: 'next', pacesStops: true });
  put();
  expect(state().playing).toBe(false);
  session.lessonPlayer.toggleSlideshow();
  expect(playOut()).toEqual(sandbox.playOut());
  expect(state().player).toBe('paused');
});

test('the caption and the diagrams show a milestone in the frame in which it happens', () => {
  const { session, state, put, playOut } = openTestSandbox({});
  const views = ['close', 'close', 'legible'].map(session.renderScheduler.createThrottledSession);
  for (const view of views) view.attach();
  put();
  playOut(() => {
    for (const { store } of views) expect(store.getState().captionTopic).toBe(state().captionTopic);
  });
});

test('Pause keeps the milestone, and Step explains a straggler', () => {
  const { session, state, frames, caption, put } = openTestSandbox({});
  put();
  while (state().playing && state().captionTopic.parts[0].kind !== 'accept') frames(1);
  frames(5);
  session.playback.pause();
  expect(caption()).toMatch(says.majorityPromised());
  session.playback.stepBackToChange();
  expect(caption()).toContain('S1 ignores S3’s promise');
});

test('milestones of the same instant are told together', () => {
  const { put, playOut } = openTestSandbox({ clerks: 2 });
  put(0, [1]);
  put(1, [3]);
  const captions = playOut();
  expect(captions.map(({ text }) => text).join()).toMatch(
    /S1 proposes[^,]*, and S3 proposes.*rejects/,
  );
  expect(listUnread(captions)).toEqual([]);
});

test('a message that the network loses is told with its cause', () => {
  const { session, state, caption, put } = openTestSandbox({});
  const weather = { ...state().snapshot.world.weather, loss: 1 };
  session.actions.perform({ type: 'weather', weather }, '');
  put();
  expect(caption()).toMatch(
    inOrder(startsWith(says.requestSent({ client: 'C1' })), / (lost|loses|drops)/),
  );
});

describe('the garbage collection that Multi-Paxos rests before', () => {
  const CLEARED = ['forgotten', 'forgotten', 'forgotten'];

  test.each(['heartbeats', 'logs'])(
    'happens during the next request, with %s',
    { tags: ['slow'] },
    (sync) => {
      const { state, put, playOut } = openTestSandbox({ protocol: 'multi', sync });
      for (let i = 0; i < 2; i++) {
        put();
        playOut();
      }
      expect(getCellStates(state(), 1)).toEqual(CLEARED);
      expect(getCellStates(state(), 2)).toEqual(['decided', 'decided', 'decided']);
    },
  );

  test('is shown by Play, and the caption does not go back to an earlier event', {
    tags: ['slow'],
  }, () => {
    const { session, state, put, playOut } = openTestSandbox({ protocol: 'multi' });
    put();
    playOut();
    session.actions.perform({ type: 'cut', link: { from: 3, to: 2 } }, '');
    put();
    playOut();
    session.actions.perform({ type: 'heal' }, '');
    expect(
      playOut()
        .map(({ text }) => text)
        .join(),
    ).not.toMatch(
      anyOf(says.garbageCollects({ place: 'slot 2' }), says.severalCollect({ place: 'slot 2' })),
    );
    expect(session.playback.playOn()).toBe(true);
    expect(playOut().at(-1).text).toContain('cleared everything up to slot 2');
    expect(getCellStates(state(), 2)).toEqual(CLEARED);
    expect(session.playback.playOn()).toBe(false);
  });
});

test('after a leader’s crash, the caption of the next answer does not change before the run rests', {
  tags: ['slow'],
}, () => {
  const { session, put, playOut } = openTestSandbox({ protocol: 'multi' });
  put();
  playOut();
  session.actions.perform({ type: 'crash', node: 2 }, '');
  playOut();
  put();
  const outcomes = playOut().filter(({ text }) =>
    anyOf(says.tookOver(), /forgotten|answered/).test(text),
  );
  expect(outcomes.map(({ text }) => text)).toEqual([
    expect.stringMatching(says.tookOver({ server: 'S3' })),
  ]);
});
