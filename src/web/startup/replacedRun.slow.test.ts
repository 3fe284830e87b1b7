// @vitest-environment happy-dom

import { beforeEach, expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { TOUR_ID } from '#engine/scenario/course/tour';
import { openNewRun } from '#engine/session/sandbox/newRun';
import { openTab, reload } from '#testing/web/startup/tab.testkit';
import { submitClerkCall } from '../panels/key-value/clerkCalls.ts';

// A test's tab is idle only when the test says so, which here is after the user's run has been replaced.

beforeEach(() => localStorage.clear());

const LESSON_ID = COURSE_LESSONS[0].id;
const WAYS_OUT = {
  'a puzzle': ({ session }) => session.scenarios.openInView('puzzles/pear', 'sandbox'),
  'a lesson': ({ session }) => session.scenarios.openInView(LESSON_ID, 'stage'),
  'the tour': ({ session }) => session.scenarios.openInView(TOUR_ID, 'stage'),
  'a typed address': (tab) =>
    tab.navigate(() => tab.history.enter(`#view=stage&scenario=${LESSON_ID}`)),
};

/** The request is saved at once, and the events that follow it wait for an idle moment. */
async function openWithUnsavedEvents() {
  const tab = await openTab('#view=sandbox');
  const call = { clerk: 101, op: 'put', key: 'a', value: 'x', first: null, only: false };
  submitClerkCall(tab.session, call);
  await tab.rest();
  for (let i = 0; i < 5; i++) tab.session.playback.step();
  return tab;
}

async function reloadIntoSandbox(tab) {
  const reloaded = await reload(tab);
  await reloaded.session.screens.showSandbox();
  return reloaded.shown();
}

test.each(Object.entries(WAYS_OUT))(
  'the latest events of the user’s run survive %s and a reload',
  async (_, leave) => {
    const tab = await openWithUnsavedEvents();
    const shown = tab.shown();
    await leave(tab);
    expect(await reloadIntoSandbox(tab)).toEqual(shown);
  },
);

test('a replaced run is not saved over the user’s next one', async () => {
  const tab = await openWithUnsavedEvents();
  openNewRun(tab.session, { peers: 5 });
  expect((await reloadIntoSandbox(tab)).down).toHaveLength(5);
});

test('a new session deletes the open run, and Undo does not lead to the ones before it', async () => {
  const tab = await openWithUnsavedEvents();
  openNewRun(tab.session, { peers: 5 });
  tab.session.actions.perform({ type: 'crash', node: 2 }, '');
  tab.session.sharing.startNewSession();
  expect(tab.session.layout.getState().canUndo).toBe(false);
  expect((await reloadIntoSandbox(tab)).eventIndex).toBe(0);
  expect(tab.session.sharing.listRuns()).toMatchObject([{ title: expect.stringContaining('a=x') }]);
});
