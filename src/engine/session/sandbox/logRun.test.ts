import { expect, test } from 'vitest';
import { PRESETS } from '#coursework/log-setup/presets';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { buildScenario, typeLog } from '#testing/engine/randomLogs.testkit';
import { listDifferentChoices } from '../../history/differentChoices.ts';
import { digestSnapshot } from '../../scenario/sharing/digests.ts';
import { openLogRun } from './logRun.ts';
import { startOver } from './newRun.ts';

const TAKEOVER = PRESETS[1].log;

function openLog(typed, options = {}, prepare = () => {}) {
  const run = openRun({ protocol: 'multi', ...options });
  prepare(run);
  openLogRun(run.session, buildScenario('multi', typed));
  return run;
}

test('the run opens paused at the log, and has no notice if it has the usual settings', () => {
  const { state } = openLog(typeLog(['A 1.S1', '', '']));
  expect(state()).toMatchObject({ playing: false, eventIndex: 0, length: 0, toast: null });
  expect(state().trace.messages).toEqual([]);
});

test('a notice names what was set aside, and messages that a leader sends to itself', () => {
  const { state } = openLog(typeLog(['', 'A 1.S1', '']), { clerks: 2 }, (run) => {
    run.act({ type: 'rules', broken: ['late-rejections'] });
    run.act({ type: 'timeouts', timerMs: { heartbeat: 70 } });
    run.act({ type: 'weather', weather: { ...run.state().snapshot.world.weather, loss: 0.2 } });
  });
  expect(state().toast.text).toBe(
    'This run does not use your bugs, timeouts, network conditions and cluster settings. In this run a leader sends messages to itself, because the log needs one to be lost.',
  );
});

test('Start over returns to the log, and its notice leads to an empty run', () => {
  const run = openLog(TAKEOVER);
  const digest = digestSnapshot(run.state().snapshot);
  run.call();
  run.rest();
  startOver(run.session);
  expect(digestSnapshot(run.state().snapshot)).toBe(digest);
  expect(run.state().scenario.playback.typedLog).toEqual(TAKEOVER);
  run.state().toast.offers[0].perform();
  expect(run.state().scenario.prelude).toBeUndefined();
  expect(run.state().scenario.cluster).toMatchObject({ protocol: 'multi', toSelf: 'call' });
});

test('no caption names a leader that led only before the run', () => {
  const row = 'put(a, 1)! | | | append(a, 2)!';
  const run = openLog(typeLog([row, row, row]));
  const captions = [run.caption()];
  while (run.state().trace.messages.length === 0) {
    run.step();
    captions.push(run.caption());
  }
  const [{ from: candidate }] = run.state().trace.messages;
  run.session.playback.seek(0);
  const [{ caption: election }] = run.goByPhase(1);
  expect(captions[0]).not.toMatch(/S\d/);
  for (const caption of captions.slice(1))
    expect(new Set(caption.match(/S\d/g)).size, caption).toBeLessThan(2);
  expect(new Set(election.match(/S\d/g))).toEqual(new Set([`S${candidate}`]));
});

test('with S1 running, the takeover adopts A, and the two branches differ in slot 1', () => {
  const run = openLog(TAKEOVER);
  run.rest();
  run.session.playback.seek(0);
  run.act({ type: 'restart', node: 1 });
  const getFacts = (id) => run.session.branches.read(id).getLastSnapshot().facts;
  expect(listDifferentChoices(getFacts(0), getFacts(1))).toEqual([]);
  run.rest();
  expect(listDifferentChoices(getFacts(0), getFacts(1))).toEqual([
    { slot: 1, value: 'no-op', insteadOf: 'A' },
  ]);
});
