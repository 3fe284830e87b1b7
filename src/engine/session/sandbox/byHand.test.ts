import { expect, test } from 'vitest';
import { says } from '#testing/captions.testkit';
import { pressNodeButton } from '#testing/engine/session/byHand.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { digestSnapshot } from '../../scenario/sharing/digests.ts';
import { isByHand } from '../state/byHand.ts';
import { isToScale } from '../state/lookBack.ts';
import { letItPlay, takeOver } from './byHand.ts';
import { handleMessage } from './networkRun.ts';
import { openNewRun, startOver } from './newRun.ts';

function openMulti(options = {}) {
  const sandbox = openTestSandbox({ protocol: 'multi', ...options });
  const { session, state } = sandbox;
  function deliver(isMeant) {
    const wire = state().snapshot.world.wires.find((one) => isMeant({ ...one.message, ...one }));
    handleMessage(session, 'deliver', wire.id);
  }
  return { ...sandbox, deliver };
}

test('taking over stops the run where it is, and only clicks extend it', () => {
  const { session, state, frames, put, caption } = openMulti();
  put();
  frames(60);
  const before = [state().length, digestSnapshot(state().snapshot)];
  takeOver(session);
  expect(caption()).toMatch(says.networkIntroduced());
  for (const move of ['step', 'nextPhase', 'playOn', 'play', 'finish']) {
    session.playback[move]();
    frames(40);
  }
  expect([state().length, digestSnapshot(state().snapshot)]).toEqual(before);
});

test('Let it play returns to the view that the user had, and finishes the request', () => {
  const { session, state, put, playOut } = openMulti();
  session.choosePicture('ballots');
  takeOver(session);
  put();
  expect(state()).toMatchObject({ picture: 'cluster', playing: false });
  takeOver(session);
  letItPlay(session);
  expect(playOut().at(-1).text).toMatch(says.answered());
  expect(state()).toMatchObject({ picture: 'ballots', handBackTo: null });
});

test('the other views are in event order', () => {
  const { session, state } = openMulti();
  session.lookAt({ axis: 'time' });
  takeOver(session);
  expect(isToScale(state())).toBe(false);
  letItPlay(session);
  expect(isToScale(state())).toBe(true);
});

test('Start over and another size keep the mode, and another protocol ends it', () => {
  const { session, state } = openMulti();
  session.choosePicture('instances');
  takeOver(session);
  startOver(session);
  openNewRun(session, { peers: 5 });
  expect(state()).toMatchObject({ picture: 'cluster', handBackTo: 'instances' });
  openNewRun(session, { protocol: 'pmmc' });
  expect(state()).toMatchObject({ picture: 'instances', handBackTo: null });
});

test('Keep sending hands the run back', () => {
  const { session, state } = openMulti();
  takeOver(session);
  session.playback.setKeepSending(true);
  expect([isByHand(state()), state().playing]).toEqual([false, true]);
});

test('the captions say which slot waits, and what a new leader proposes', () => {
  const { session, put, deliver, caption } = openMulti({ clerks: 2 });
  takeOver(session);
  for (const client of [0, 1]) {
    put(client);
    deliver(({ kind, to }) => kind === 'request' && to === 2);
  }
  function decide(wanted, voter) {
    deliver(({ kind, to, slot }) => kind === 'p2a' && to === voter && slot === wanted);
    deliver(({ kind }) => kind === 'p2b');
  }
  decide(2, 3);
  expect(caption()).toBe(
    'S2 now knows that a=x is decided in slot 2, but cannot apply it before slot 1.',
  );
  decide(1, 1);
  expect(caption()).toBe(
    'S2 now knows that a=x is decided in slot 1. It can also apply slot 2, which had to wait.',
  );
  session.actions.undo();
  session.actions.undo();
  pressNodeButton(session, 3);
  deliver(({ kind, to }) => kind === 'p1a' && to === 1);
  deliver(({ kind }) => kind === 'p1b');
  session.updatePreferences({ words: 'dslabs' });
  expect(caption()).toBe(
    'S3 has P1Bs from S1 and S3, and leads. It fills slot 1 with a no-op and adopts a=x in slot 2.',
  );
});

test('a filler that a bug makes up is not said to have been overlooked', () => {
  const { session, put, deliver, caption } = openMulti({ clerks: 2 });
  session.actions.perform({ type: 'rules', broken: ['made-up-filler'] }, '');
  takeOver(session);
  for (const client of [0, 1]) {
    put(client);
    deliver(({ kind, to }) => kind === 'request' && to === 2);
  }
  deliver(({ kind, to, slot }) => kind === 'p2a' && to === 3 && slot === 2);
  pressNodeButton(session, 3);
  deliver(({ kind, to }) => kind === 'p1a' && to === 1);
  deliver(({ kind }) => kind === 'p1b');
  deliver(({ kind, from, to, slot }) => kind === 'p2a' && from === 3 && to === 1 && slot === 1);
  deliver(({ kind, from }) => kind === 'p2b' && from === 1);
  expect(caption()).toBe(
    'The majority that elected S3 did not report a=x, so nil is now decided in slot 1.',
  );
});
