import { expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createTestSession } from '#testing/engine/session/session.testkit';
import { getRunLimitWarning } from './core/runLimits.ts';

const LEADER = getBundledScenarios('multi').load('kill-the-leader.json');

test('fast playback does as much as fits in a frame’s time budget', () => {
  const { session, frames, state } = createTestSession(LEADER, 1);
  session.playback.setSpeed(20);
  session.playback.play();
  frames(2);
  expect(state().eventIndex).toBe(4);
  frames(1);
  expect(state().eventIndex).toBe(8);
  expect(session.clock.now()).toBe(state().snapshot.world.now);
});

test('going to the end works in chunks, and reports why it stopped early', () => {
  const { session, frames, state } = createTestSession(LEADER, 1);
  let arrived = 0;
  session.playback.goToEnd(() => arrived++);
  expect([state().eventIndex, state().work?.last, arrived]).toEqual([0, null, 0]);
  frames(400);
  const { run } = session.record.getCurrentRun();
  expect([run.isFinished(state().snapshot), state().work, arrived]).toEqual([true, null, 1]);

  const waiting = createTestSession(scenario([{ run: { events: 5 } }], { delivery: 'manual' }));
  waiting.session.playback.goToEnd();
  expect(waiting.state().toast?.text).toContain('nothing happens by itself');
});

test('opening another run cancels the work in progress', () => {
  const { session, frames, state } = createTestSession(LEADER, 1);
  session.playback.goToEnd();
  session.open(scenario([]), null);
  frames(2);
  expect(state()).toMatchObject({ eventIndex: 0, work: null });
});

test.each([
  ['longer than what is kept', 1_000_000, 1_000_000, false, /cannot be saved/],
  ['too much for the memory', 150_000, 150_000, true, /memory/],
  ['perhaps too much, where nobody knows', 500_000, 500_000, undefined, /memory/],
  ['nothing of that', 500_000, 500_000, false, null],
  ['nothing of that', 450_000, 450_000, undefined, null],
  ['what it was before', 1_000_000, 1_000_001, true, null],
  ['one event longer', 150_001, 150_001, true, null],
  ['a run', 0, 0, true, null],
])('a run stops where it becomes %s', (_what, eventIndex, length, isTight, expected) => {
  const warning = getRunLimitWarning({ eventIndex, length }, () => isTight);
  if (expected) expect(warning).toMatch(expected);
  else expect(warning).toBeNull();
});
