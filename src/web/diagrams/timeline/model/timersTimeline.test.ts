import { expect, test } from 'vitest';
import { NOTHING_WILL_CHANGE } from '#engine/session/playback/playback';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { offersOtherAxis } from '#engine/session/state/lookBack';
import { getLeaders } from '#engine/snapshot/requestOutlook';
import { getFlaw, getTimeouts } from '#engine/snapshot/timeouts';
import { boxesOverlap, segmentCrossesBox } from '#lib/geometry';
import { keyedHash, randomIntBetween } from '#lib/random';
import { microsToMs } from '#simulator/time';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestSandbox } from '#testing/engine/session/sandbox.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';
import { attachPlan, planTimeline } from '../../../panels/timeline/planTimeline.ts';
import { DEFAULT_SETTINGS, getTimelineOptions } from '../../../panels/timeline/timelineOptions.ts';
import { layoutTimeline } from '../layout/layout.ts';
import { placeTokens } from '../layout/placeTokens.ts';
import { getText } from '../types/marks.ts';

const MAX_PRESSES = 8;
const MAX_FRAMES = 200;

const readNumbers = (text: string): number[] =>
  [...text.matchAll(/([\d.]+)(?= to [\d.]+\sms|\sms)/g)].map(([, number]) => Number(number));
const isRounded = (shown: number, ms: number): boolean => Math.abs(shown - ms) <= 0.5;

function buildModel({ store, record }, zoom: number) {
  const state = store.getState();
  const options = getTimelineOptions(state, { ...DEFAULT_SETTINGS, spacing: 'time', zoom });
  const source = { ...state, records: record, vocabulary: state.preferences.words };
  return attachPlan(planTimeline(source, options, record));
}

/** Each bar begins at an event of its owner, ends at one if it has ended, and has its length in its labels. */
function checkBars({ record, store }, bars): void {
  const steps = Array.from({ length: store.getState().eventIndex }, (_, index) => index + 1);
  const actsAt = (node: number, ms: number): boolean =>
    ms === 0 ||
    steps.some(
      (step) =>
        microsToMs(record.eventAt(step).at) === ms &&
        (record.eventAt(step).type === 'timeouts' || record.recordAt(step).node === node),
    );
  for (const { lane, step, from, to, status, labels } of bars.filter((bar) => bar.labels[0])) {
    for (const label of labels) expect(isRounded(readNumbers(label)[0], to - from)).toBe(true);
    expect(actsAt(lane, from), `the start of ${labels[0]}`).toBe(true);
    if (status !== 'expired') continue;
    expect(record.eventAt(step)).toMatchObject({ type: 'fire', node: lane });
    expect(microsToMs(record.eventAt(step).at)).toBe(to);
  }
}

/** A number in a caption is a setting, what a timeout waits for, or the length of a bar. */
function checkCaption({ snapshot }, caption: string, bars): void {
  const { protocol, world } = snapshot;
  const settings = Object.values(getTimeouts(protocol, world.timerMs));
  const lengths = bars.filter(({ labels }) => labels[0]).map(({ from, to }) => to - from);
  const known = [...settings, ...(getFlaw(snapshot)?.limitMs ?? []), ...lengths];
  for (const number of readNumbers(caption))
    expect(
      known.some((ms) => isRounded(number, ms)),
      `${number} in "${caption}"`,
    ).toBe(true);
}

function checkLayout(layout): void {
  const { clock, arrows, labels } = layout;
  const boxes = [...labels, ...clock.texts].map(({ box }) => box);
  for (const [index, box] of boxes.entries()) {
    expect(arrows.filter((arrow) => segmentCrossesBox(arrow, box))).toEqual([]);
    expect(boxes.slice(0, index).filter((other) => boxesOverlap(box, other))).toEqual([]);
  }
  for (const { box } of labels) expect(segmentCrossesBox(clock.nowLine, box)).toBe(false);
  for (const { arrow } of arrows)
    if (arrow.status !== 'pending') expect(arrow.end.time).toBeLessThanOrEqual(clock.now);
  for (const { journey, rest } of placeTokens(layout, null).tokens) {
    const reached = journey.sent.time + rest * (journey.end.time - journey.sent.time);
    expect(reached).toBeCloseTo(clock.now);
  }
}

test('beside a slow follower, the heartbeat that carries the decision is drawn', () => {
  const run = openRun({ protocol: 'multi' });
  run.act({ type: 'slow', nodes: [1] });
  run.call();
  run.rest();
  const { trace } = run.state();
  const learnedAt = trace.slotEvents.filter(({ kind }) => kind === 'decision');
  const { arrows } = buildModel(run.session, 1);
  const carriers = learnedAt.map(({ eventIndex }) =>
    arrows.find(({ end }) => end.step === eventIndex),
  );
  expect(carriers.map((arrow) => arrow?.category)).toEqual(['accepted', 'heartbeat', 'heartbeat']);
  expect(getText(carriers[1].lines)).toContain('decided ≤ 1');
});

test('a message to a server that is down is a stub, as in event order', () => {
  const run = openRun({});
  run.act({ type: 'crash', node: 2 });
  run.call();
  run.rest();
  const { arrows, stubs } = buildModel(run.session, 1);
  expect(arrows.filter(({ to }) => to === 2)).toEqual([]);
  expect(stubs.map(({ category }) => category)).toEqual(
    expect.arrayContaining(['prepare', 'accept']),
  );
});

test('a timer that fired before the latest action still has its bar', () => {
  const run = openRun({ protocol: 'multi' });
  run.act({ type: 'crash', node: 2 });
  run.rest();
  run.act({ type: 'restart', node: 2 });
  expect(offersOtherAxis(run.state())).toBe(true);
  const { bars } = buildModel(run.session, 1).clock;
  const [leader] = getLeaders(run.state().snapshot.world);
  const bar = bars.findLast(({ lane, status }) => lane === leader && status === 'expired');
  expect(bar.labels[0]).toMatch(/^timed out after/);
});

testSeeds('any timeouts give a safe run that ends, and true numbers', 30, (seed) => {
  const pick = (name: string, low: number, high: number): number =>
    randomIntBetween(keyedHash(seed, name), low, high);
  const pickMs = (name: string): number => Math.round(10 ** (pick(name, 0, 40) / 10));
  const protocol = (['basic', 'multi', 'pmmc'] as const)[seed % 3];
  const { session, state, frames, caption, put } = openTestSandbox({ protocol });
  openNewRun(session, { peers: pick('servers', 1, 9) });
  const [election, retry] = [pickMs('election'), pickMs('retry')];
  const timerMs = {
    heartbeat: pickMs('heartbeat'),
    election,
    electionMax: Math.round(election * (1 + pick('spread', 0, 1) / 2)),
    retry,
    retryMax: retry * pick('retry spread', 1, 2),
    retryCap: retry * (pick('backoff', 0, 1) ? 16 : 1),
    clerkRetry: pickMs('client'),
  };
  function check(): void {
    session.lookAt({ axis: 'time' });
    const model = buildModel(session, 1);
    checkBars(session, model.clock.bars);
    checkCaption(state(), caption(), model.clock.bars);
    const { lanes, width } = layOutSandboxTimeline(session, PICTURE_BOXES['1366×768']);
    const room = { width, height: lanes.bottom, spacing: 'time', maxStretch: 4 } as const;
    for (const zoom of [1, 0.35])
      checkLayout(layoutTimeline(buildModel(session, zoom), { ...room, zoom }));
  }

  session.actions.perform({ type: 'timeouts', timerMs }, '');
  const [leader = 2] = getLeaders(state().snapshot.world);
  if (pick('request', 0, 2) > 0) put();
  if (pick('crash', 0, 1) && state().snapshot.world.nodes.length > 2)
    session.actions.perform({ type: 'crash', node: leader }, '');
  session.playback.pause();
  check();
  for (let press = 0; press < MAX_PRESSES && session.playback.nextPhase(); press++) check();
  session.playback.finish();
  frames(MAX_FRAMES);
  check();

  expect(state().player).toBe('ready');
  expect(['', NOTHING_WILL_CHANGE]).toContain(state().toast?.text ?? '');
  expect(state().snapshot.violations).toEqual([]);
});
