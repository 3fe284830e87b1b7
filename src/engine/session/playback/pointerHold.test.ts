import { describe, expect, test } from 'vitest';
import { PROTOCOL_NAMES } from '#protocols/registry/protocols';
import { openBusySandbox } from '#testing/engine/session/busySandbox.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';

const CRASH = { type: 'crash', node: 3, storage: 'kept' };

/** Whether the run stays as it is for five seconds after the mouse has moved over a target. */
function standsWhenPointedAt({ session, state, frames }) {
  const read = () => [session.clock.now(), state().eventIndex, state().captionTopic];
  session.playback.notePointing(true);
  const before = read();
  frames(100);
  return read().every((value, i) => value === before[i]) && state().isHeldByPointer;
}

describe.each(PROTOCOL_NAMES)('in %s', (protocol) => {
  test('the clock stands under the mouse, and goes on when it leaves', { tags: ['slow'] }, () => {
    const sandbox = openBusySandbox({ protocol });
    sandbox.playRequests(1);
    expect(standsWhenPointedAt(sandbox)).toBe(true);
    sandbox.session.playback.notePointing(false);
    expect(sandbox.playRequests(1)).toBeGreaterThan(0);
  });

  test('after a click, it stands again only once the outcome shows', { tags: ['slow'] }, () => {
    const sandbox = openBusySandbox({ protocol });
    const { session, state, act, awaitMessage, playRequests, playUntil } = sandbox;
    playRequests(2);
    for (const getAction of [() => ({ type: 'drop', wire: awaitMessage('accept') }), () => CRASH]) {
      session.playback.notePointing(false);
      const action = getAction();
      session.playback.notePointing(true);
      act(action);
      playUntil(
        () => state().isHeldByPointer,
        () => session.playback.notePointing(true),
      );
      expect(state().captionTopic).toBe('outcome');
    }
  });
});

test('a mouse that was parked before the run played does not hold it', () => {
  const { session, state, playRequests } = openBusySandbox();
  session.playback.notePointing(true);
  session.playback.pause();
  expect(state().isHeldByPointer).toBe(false);
  session.playback.notePointing(true);
  session.playback.play();
  expect(playRequests(1)).toBeGreaterThan(0);
});

test('a clock that plays at a steady speed stands too, and shows a click’s next event first', () => {
  const sandbox = openTestSandbox({ protocol: 'multi' });
  const { playback, actions } = sandbox.session;
  playback.play();
  sandbox.frames(80);
  expect(standsWhenPointedAt(sandbox)).toBe(true);
  actions.perform(CRASH, '');
  expect(standsWhenPointedAt(sandbox)).toBe(false);
  expect(standsWhenPointedAt(sandbox)).toBe(true);
});
