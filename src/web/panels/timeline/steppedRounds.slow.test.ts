import { expect, test } from 'vitest';
import { countCalls } from '#testing/countCalls.testkit';
import { LECTURE_RUNS } from '#testing/engine/lectureRuns.testkit';
import { playUnhealthyRun } from '#testing/engine/unhealthyRuns.testkit';
import { openBranch } from '#testing/web/diagrams/drawViews.testkit';
import { layOutSandboxTimeline, PICTURE_BOXES } from '#testing/web/diagrams/sandboxPicture.testkit';

const RUNS = {
  ...LECTURE_RUNS,
  // Playback rests in a duel after every few events, but steps go on.
  duel: () => playUnhealthyRun('duel', 'basic', 0.2),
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
  ['duel', 1],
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
