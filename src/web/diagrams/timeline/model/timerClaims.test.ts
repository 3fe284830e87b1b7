import { groups } from 'd3-array';
import { expect, test } from 'vitest';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { keyedHash, randomIntBetween } from '#lib/random';
import { getProtocol } from '#protocols/registry/protocols';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { scaleCount } from '#testing/lib/scale.testkit';
import { buildScaledTimeline } from '#testing/web/diagrams/sandboxPicture.testkit';
import { checkTimerCaption } from './timerClaims.testkit.ts';

const MAX_PRESSES = 8;
const MAX_FRAMES = 200;
const MAX_HEARTBEATS_ON_A_LINK = 20;
const QUICK_SEED = 0;
const SEEDS = Array.from({ length: scaleCount(180) }, (_, seed) => seed);

/** Plays a generated run, and returns the number of clauses about timers that were checked. */
function checkRun(seed: number): number {
  let [draws, clauses] = [0, 0];
  const pick = (low: number, high: number): number =>
    randomIntBetween(keyedHash(seed, `${draws++}`), low, high);
  const choose = (options) => options[pick(0, options.length - 1)];
  const protocol = (['basic', 'multi', 'pmmc'] as const)[seed % 3];
  const { preemptions } = getProtocol(protocol);
  const { session, state, frames, caption, put } = openTestSandbox({ protocol });
  const preemption = preemptions[Math.floor(seed / 3) % preemptions.length] ?? 'wait';
  openNewRun(session, { peers: choose([3, 5]), preemption });

  function check(): void {
    session.lookAt({ axis: 'time' });
    const model = buildScaledTimeline(session);
    clauses += checkTimerCaption(caption(), state(), model?.clock).length;
    const beats = model?.arrows.filter(({ category }) => category === 'heartbeat') ?? [];
    for (const [, onLink] of groups(beats, ({ from, to }) => `${from} ${to}`))
      expect(onLink.length).toBeLessThanOrEqual(MAX_HEARTBEATS_ON_A_LINK);
  }
  function play(): void {
    session.playback.pause();
    check();
    for (let press = 0; press < MAX_PRESSES && session.playback.nextPhase(); press++) check();
    if (pick(0, 2) === 0) return;
    session.playback.finish();
    frames(MAX_FRAMES);
    check();
  }
  function changeTimeouts(): void {
    const [election, retry] = [choose([8, 12, 22, 60, 200, 200]), choose([1, 8, 15, 25, 40])];
    const timerMs = {
      heartbeat: choose([2, 5, 25, 25, 25, 400]),
      election,
      electionMax: election + choose([0, 4, 100]),
      retry,
      retryMax: retry + choose([0, 0, 4, 40]),
      retryCap: retry * choose([1, 16]),
      clerkRetry: choose([30, 200, 200, 200]),
    };
    session.actions.perform({ type: 'timeouts', timerMs }, '');
    play();
  }

  const loss = choose([0, 0, 0.2]);
  const weather = {
    delay: choose([
      [10, 10],
      [10, 10],
      [5, 30],
    ]),
    loss,
    replyLoss: loss,
  };
  const { world } = state().snapshot;
  session.actions.perform({ type: 'weather', weather: { ...world.weather, ...weather } }, '');
  if (seed % 4 === 3) session.actions.perform({ type: 'slow', nodes: [pick(1, 3)] }, '');
  changeTimeouts();
  put();
  play();
  changeTimeouts();
  const [leader] = getLeaders(state().snapshot.world);
  if (leader) session.actions.perform({ type: 'crash', node: leader }, '');
  else put();
  play();
  return clauses;
}

for (const seed of SEEDS)
  test(`a timer’s caption is true of the events and the bars, seed ${seed}`, {
    tags: seed === QUICK_SEED ? [] : ['slow'],
  }, () => {
    expect(checkRun(seed)).toBeGreaterThan(0);
  });
