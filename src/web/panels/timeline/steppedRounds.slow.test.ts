import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { countCalls } from '#testing/countCalls.testkit';
import { LECTURE_RUNS } from '#testing/engine/lectureRuns.testkit';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { createFaults, createPicker } from '#testing/engine/randomFaults.testkit';
import { playUnhealthyRun } from '#testing/engine/unhealthyRuns.testkit';
import { sampleCases } from '#testing/lib/scale.testkit';
import { openBranch } from '#testing/web/diagrams/drawViews.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

const RUNS = {
  ...LECTURE_RUNS,
  // A livelock has no end to simulate ahead to.
  livelock: () => playUnhealthyRun('livelock', 'multi', 1),
};

async function open(name) {
  const session = await openBranch(RUNS[name]());
  session.choosePicture('messages');
  return { session, layOut: () => layOutSandboxTimeline(session, PICTURE_BOXES['1280×720']) };
}

/** Returns the number of steps from the start to the end of the round that the third step is in. */
async function countStepsInRound(name) {
  const { session, layOut } = await open(name);
  const bands = [];
  while (bands.length < 4 || bands.at(-1) === bands[2]) {
    session.playback.stepToChange();
    bands.push(layOut().model.story.open.firstStep);
  }
  return bands.length - 1;
}

// A round gets a second plan if its caption turns to another slot, or a script points at something new.
test.each([
  ['Put', 1],
  ['takeover', 1],
  ['livelock', 1],
  ['catch-up', 2],
  ['contest', 2],
])(
  '%s: stepping through a round and back fits %i plan(s) and no frame',
  async (name, planCount) => {
    const count = await countStepsInRound(name);
    const { session, layOut } = await open(name);
    const layouts = [];
    const packings = await countCalls(() => {
      for (let i = 0; i < 2; i++) session.playback.stepToChange();
      for (let i = 2; i < 2 * count - 3; i++) {
        if (i < count) session.playback.stepToChange();
        else session.playback.stepBackToChange();
        layouts.push(layOut());
      }
    }, 'fitToLabels');
    expect(count).toBeGreaterThan(3);
    expect(packings).toBe(planCount);

    const starts = layouts.flatMap(({ arrows }) => arrows.map(({ arrow, x1 }) => [arrow.id, x1]));
    for (const [id, same] of Map.groupBy(starts, ([id]) => id))
      expect(new Set(same.map(([, x]) => x)).size, `message ${id}`).toBeLessThanOrEqual(planCount);
  },
);

test('a seek simulates nothing ahead', async () => {
  const { session, layOut } = await open('catch-up');
  const seekAndLayOut = () => {
    session.playback.seek(40);
    expect(layOut().model.currentStep).toBe(40);
  };
  expect(await countCalls(seekAndLayOut, 'findStopsAhead', { mayBeZero: true })).toBe(0);
});

const isNamed = ({ labels, phases }, { id, sent }) =>
  labels.some(({ request }) => request.arrow?.sent.step === sent.step) ||
  phases.some(({ phase }) => phase.broadcastIds.includes(id));

test.each(sampleCases(range(18)))('the message of a step has a label, seed %i', (seed) => {
  const [protocol, peers] = [['basic', 'multi', 'pmmc'][seed % 3], seed % 2 ? 5 : 3];
  const pick = createPicker(protocol, peers, seed);
  const run = openRun({ protocol, peers });
  run.session.choosePicture('messages');
  const getWorld = () => run.state().snapshot.world;
  const { drop, toggleServer, togglePartition, repair } = createFaults(getWorld, run.act, pick);
  let count = 0;
  for (const turn of range(6)) {
    if (getWorld().clerks[0].state.value === 'idle' && pick(4) > 0) run.call(0, 'put', `${turn}`);
    else pick([drop, drop, toggleServer, togglePartition, repair])();
    run.session.playback.pause();
    for (let steps = pick([3, 6, 14, 25]); steps > 0; steps--) {
      run.session.playback.stepToChange();
      const layout = layOutSandboxTimeline(run.session, PICTURE_BOXES['1280×720']);
      const pointed = layout.model.arrows.filter(({ focus }) => focus === 'pointed');
      count += pointed.length;
      const unnamed = pointed.filter((arrow) => !isNamed(layout, arrow));
      expect(
        unnamed.map(({ name }) => name),
        run.caption(),
      ).toEqual([]);
    }
  }
  expect(count).toBeGreaterThan(0);
});
