import { expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun, type Snapshot } from '#engine/scenario/run';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { canViolate, getSlideBanner, type SlideBanner } from './slideBanner.ts';

const load = (id: string): Scenario => getBundledScenarios('.').load(`${id}.json`);

/** The distinct banners of a run, in order. */
function listBanners(scenario: Scenario): SlideBanner[] {
  const run = createRun(scenario);
  const banners = new Map<string, SlideBanner>();
  let snapshot: Snapshot = run.initial;
  while (snapshot.cue.step < scenario.script.length) {
    const event = run.next(snapshot);
    if (!event) break;
    snapshot = run.step(snapshot, event).state;
    const banner = getSlideBanner(scenario, snapshot, DEFAULT_PREFERENCES.words);
    if (banner) banners.set(banner.reason, banner);
  }
  return [...banners.values()];
}

test('a broken rule is reported until it does harm', () => {
  expect(listBanners(load('course/02-two-phases'))).toEqual([
    { kind: 'rule', title: 'Rule broken', reason: 'S1 proposed in 1.S1 with too few promises.' },
    { kind: 'outcome', title: 'Safety violated', reason: 'Two values: banana and cherry.' },
  ]);
});

test('servers that decide alone break no rule, but can do harm', () => {
  expect(listBanners(load('course/01-one-seat'))).toEqual([]);
  expect(listBanners(load('course/01-one-seat-sold-twice')).map(({ reason }) => reason)).toEqual([
    'Two values: Ann and Bob.',
  ]);
});

test('in a log, two values are reported with their slot', () => {
  expect(listBanners(load('bugs/no-window')).at(-1)?.reason).toBe('Two values in slot 2: x and y.');
});

test('a run of the course that keeps no room for a banner never needs one', {
  tags: ['slow'],
}, () => {
  const safe = COURSE_LESSONS.flatMap(({ scenarios }) => scenarios.map(load)).filter(
    (scenario) => !canViolate(scenario),
  );
  expect(safe.length).toBeGreaterThan(20);
  expect(safe.flatMap(listBanners)).toEqual([]);
});
