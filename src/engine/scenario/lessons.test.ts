import { describe, expect, test } from 'vitest';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import type { Snapshot } from './run.ts';
import { runToVerdict } from './verdict.ts';

// The bundled Multi-Paxos and PMMC lessons. Each has slides, passes with twenty seeds, and is
// always safe unless a bug is enabled.

const SEEDS = 20;
const { files, load, play } = getBundledScenarios('multi');

/** The properties that a lesson's bug violates, in order. */
const BROKEN: Readonly<Record<string, readonly string[]>> = {
  'late-rejections-wrong.json': [
    'SD-learned-chosen',
    'MP-vote-match',
    'LOGS_CONSISTENT',
    'SD-agreement',
  ],
};

/** The one scenario meant for the user to act in. */
const PLAYGROUND = 'kill-the-leader.json';

const idsOf = ({ violations }: Snapshot) => violations.map(({ property }) => property);

test('the lessons exist', () => {
  expect(files).toEqual([
    'clearing-3.json',
    'clearing-5.json',
    'duel-backoff.json',
    'duel-retry.json',
    'duel-wait.json',
    'exchanging-logs.json',
    'hole-slides.json',
    'hole-takeover.json',
    'hole-witness.json',
    'kill-the-leader.json',
    'late-rejections-wrong.json',
    'late-rejections.json',
    'returning-server.json',
    'split-leader.json',
    'stable-leader.json',
  ]);
});

const ofPmmc = getBundledScenarios('pmmc');

const LESSONS = [
  ...files.map((name) => ['multi', name, { load, play }] as const),
  ...ofPmmc.files.map((name) => ['pmmc', name, ofPmmc] as const),
];

describe.each(LESSONS)('%s/%s', (_folder, name, { load, play }) => {
  const { cluster, script, playback } = load(name);

  testSeeds('passes', SEEDS, (i) => {
    const broken = idsOf(play(name, cluster.seed + i));
    expect(broken).toEqual(expect.arrayContaining([...(BROKEN[name] ?? [])]));
    if (!BROKEN[name]) expect(broken).toEqual([]);
  });

  test('is stepped by slides, or is the playground', () => {
    const slides = script.filter(({ verb }) => verb === 'say').length;
    expect(playback?.step).toBe(name === PLAYGROUND ? undefined : 'beats');
    expect(slides).toBeGreaterThanOrEqual(name === PLAYGROUND ? 1 : 3);
  });
});

test('a returning server does not depose the leader with pre-votes, but does without them', () => {
  const lesson = load('returning-server.json');
  // The captions describe the pre-vote variant.
  const script = lesson.script.filter(({ verb }) => verb !== 'say');
  const under = (preemption: 'wait' | 'pre-vote') =>
    runToVerdict({ ...lesson, script, cluster: { ...lesson.cluster, preemption } });
  expect(under('pre-vote').verdict).toBe('pass');
  const deposed = { verdict: 'fail', message: expect.stringContaining('"leader":"S1"') };
  expect(under('wait')).toMatchObject(deposed);
});
