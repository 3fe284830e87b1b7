// @vitest-environment happy-dom

import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import { scaleCount } from '#testing/lib/scale.testkit';
import { openOtherTab, openTab, reload } from '#testing/web/startup/tab.testkit';
import { perform } from '#testing/web/startup/uses.testkit';
import { getPuzzleClicks } from '../services/clicks/puzzleClicks.ts';

beforeEach(() => localStorage.clear());

const PUZZLE = '#view=sandbox&scenario=puzzles/adopt';
const getPuzzle = ({ session }) => session.puzzleGame.store.getState().puzzle;
const isTicked = () => localStorage.getItem('paxoscope.puzzles') === 'puzzles/adopt';

/** Clicks the arrow of one of the solution's two drops, which drops the message or takes the drop back. */
function clickFault(tab, index) {
  const { faults, challenge } = getPuzzle(tab);
  const { kind, from, to } = faults[index].drop;
  const message = tab
    .state()
    .trace.messages.find(
      (one) => one.message.kind === kind && `S${one.from}` === from && `S${one.to}` === to,
    );
  getPuzzleClicks(challenge).atPastMessage(tab.session.record, message).perform(tab.session);
  tab.session.puzzleGame.endReplay();
}

async function leaveAndReturn(tab, between = (same) => same) {
  await tab.session.scenarios.openInView('introduction', 'stage');
  const next = await between(tab);
  await next.navigate(() => next.history.go(-1));
  return next;
}

/** Each of these comes back to the same faults. */
const DETOURS = {
  reload,
  newTab(tab) {
    tab.session.sharing.saveNow();
    return openOtherTab('');
  },
  back: leaveAndReturn,
  reloadAndBack: (tab) => leaveAndReturn(tab, reload),
  async otherTryAndUndo(tab) {
    tab.session.puzzleGame.tryAgain();
    clickFault(tab, 0);
    for (const name of ['undo', 'undo']) await perform(tab, name);
    return tab;
  },
  async solutionAndUndo(tab) {
    tab.session.puzzleGame.showPreparedRun();
    await perform(tab, 'undo');
    return tab;
  },
};

/** Each of these leaves the puzzle with the first of the solution's drops. */
const BEGINNINGS = {
  async own() {
    const tab = await openTab(PUZZLE);
    clickFault(tab, 0);
    return tab;
  },
  async shown() {
    const tab = await openTab(PUZZLE);
    tab.session.puzzleGame.showPreparedRun();
    clickFault(tab, 1);
    return tab;
  },
  async link() {
    const { text } = (await BEGINNINGS.own()).session.sharing.share();
    return openOtherTab(`#view=sandbox&run=${text}`);
  },
};

test.each(Object.keys(BEGINNINGS))(
  'after any detours, a puzzle is ticked only if it was begun by the player: %s',
  { tags: ['slow'] },
  (beginning) =>
    fc.assert(
      fc.property(
        fc.array(fc.constantFrom(...Object.keys(DETOURS)), { maxLength: 3 }),
        async (detours) => {
          localStorage.clear();
          let tab = await BEGINNINGS[beginning]();
          for (const name of detours) tab = await DETOURS[name](tab);
          expect(getPuzzle(tab).faultCount).toBe(1);
          clickFault(tab, 1);
          expect([getPuzzle(tab).isSolved, isTicked()]).toEqual([true, beginning === 'own']);
        },
      ),
      { numRuns: scaleCount(24) },
    ),
);

const EXERCISE = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Get fig chosen',
  cluster: { protocol: 'basic', edition: 3, peers: 3, delivery: 'manual' },
  script: [{ start: { peer: 'S1', seq: 0, value: 'fig' } }, { say: 'Go' }],
  challenge: { goal: { chosen: { slot: 0 } }, allow: ['deliver'] },
});

test.each(['restartExercise', 'undoInExercise'])(
  'the solved attempt is offered and marked, after a move and %s in a new one',
  async (takeBack) => {
    async function openExercise() {
      const tab = await openOtherTab('#view=home');
      await tab.session.scenarios.openText(EXERCISE);
      tab.session.exercise.startOver();
      return tab;
    }
    const first = await openExercise();
    while (!first.session.exercise.getAttempt().hasReachedGoal)
      await perform(first, 'deliverInExercise');
    const [solved] = first.session.sharing.listRuns();
    const second = await openExercise();
    for (const name of ['deliverInExercise', takeBack]) await perform(second, name);
    expect(second.session.sharing.listRuns().map(({ isSolved }) => isSolved)).toEqual([
      false,
      true,
    ]);
    expect(second.session.screens.findAttempt()).toBe(solved.id);
    expect((await openExercise()).session.screens.findAttempt()).toBe(solved.id);
  },
);
