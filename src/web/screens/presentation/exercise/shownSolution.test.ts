// @vitest-environment happy-dom

import { expect, test, vi } from 'vitest';
import { decodeScenario } from '#engine/scenario/format/index';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { openTab, reload } from '#testing/web/startup/tab.testkit';
import { perform } from '#testing/web/startup/uses.testkit';

const FILE = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Get fig chosen',
  cluster: { protocol: 'basic', edition: 3, peers: 3, delivery: 'manual' },
  script: [{ say: 'Intro' }, { start: { peer: 'S1', seq: 0, value: 'fig' } }, { say: 'Go' }],
  challenge: {
    goal: { chosen: { slot: 0 } },
    allow: ['deliver'],
    solution: ['prepare', 'promise', 'accept'].map((kind) => ({ deliver: { kind } })),
  },
});

async function openExercise() {
  const page = await openTestPage('view=stage');
  const { session, state } = page;
  const decoded = decodeScenario(FILE);
  if (!decoded.ok) throw new Error(decoded.reason);
  session.open(decoded.scenario, null);
  session.exercise.startOver();
  const onSolved = vi.fn();
  session.exercise.onSolved(onSolved);

  function showSolution(): void {
    session.exercise.showSolution();
    for (let i = 0; i < 3; i++) session.exercise.stepSolution();
  }

  function deliver(...kinds: readonly string[]): void {
    for (const kind of kinds) {
      const wire = state().snapshot.world.wires.find(({ message }) => message.kind === kind)?.id;
      session.exercise.act({ type: 'deliver', wire: wire ?? 0 });
    }
  }

  const countMoves = () => session.record.getCurrentRun().path.deviations.length;
  return { ...session, onSolved, showSolution, deliver, countMoves };
}

test('moves that were taken back leave the run', async () => {
  const { exercise, lessonPlayer, showSolution, deliver, countMoves } = await openExercise();
  deliver('prepare', 'promise');
  exercise.undo();
  expect(countMoves()).toBe(1);
  showSolution();
  expect(countMoves()).toBe(3);
  exercise.startOver();
  expect(countMoves()).toBe(0);
  showSolution();
  lessonPlayer.goToSlide(0);
  expect(countMoves()).toBe(0);
});

test.each([0, 1, 2])(
  'an attempt with %i shown moves counts only if there are none',
  async (kept) => {
    const { exercise, onSolved, showSolution, deliver } = await openExercise();
    showSolution();
    exercise.undoTo(kept);
    deliver(...['prepare', 'promise', 'accept'].slice(kept));
    expect(exercise.getAttempt()?.hasReachedGoal).toBe(true);
    expect(onSolved).toHaveBeenCalledTimes(kept === 0 ? 1 : 0);
  },
);

test('a reload does not make the shown moves the student’s', async () => {
  let tab = await openTab('#view=stage&scenario=course/04-backoff&slide=16');
  tab.session.exercise.showSolution();
  tab.session.exercise.stepSolution();
  tab = await reload(tab);
  expect(tab.session.exercise.getAttempt().hasBegun).toBe(true);
  expect(tab.session.branches.getBegunBy()).toBe('solution');
  tab.session.exercise.startOver();
  await perform(tab, 'deliverInExercise');
  expect((await reload(tab)).session.branches.getBegunBy()).toBe('student');
});
