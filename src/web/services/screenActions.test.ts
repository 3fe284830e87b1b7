import { describe, expect, test } from 'vitest';
import { decodeRunLink } from '#engine/scenario/sharing/link/codec';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { fakeHistory, fakeSaving } from '#testing/web/services/browser.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { decodeBranches } from './saving/storedBranches.ts';
import { FIRST_LESSON_ID } from './url/initialView.ts';
import { selectionTargetSchema } from './url/sessionLink.ts';
import { parseUrlOptions } from './url/urlHash.ts';

function createStorage() {
  const saved = { session: null, writes: 0 };
  const tabState = {
    load: (isAsked) => (isAsked ? null : saved.session),
    save: (text, isForDevice) =>
      isForDevice && Object.assign(saved, { session: text, writes: saved.writes + 1 }),
    onIdle: () => {},
  };
  return { saved, tabState, saving: fakeSaving() };
}

async function tabAt(hash, more = {}) {
  const history = fakeHistory(hash);
  const page = await openTestPage('', { history, link: parseUrlOptions(hash), ...more });
  return { ...page, history, view: () => page.session.layout.getState().view };
}

/** A sandbox with two branches, and two actions to undo. */
async function prepareRun(more = {}) {
  const tab = await tabAt('#view=sandbox', more);
  tab.session.actions.perform({ type: 'crash', node: 2 }, 'S2 crashed.');
  tab.session.playback.stepBack();
  tab.session.actions.perform({ type: 'crash', node: 3 }, 'S3 crashed.');
  const work = () => {
    const { snapshot, branches, undoable } = tab.state();
    return { world: snapshot.world, branches, undoable, view: tab.view() };
  };
  return { ...tab, work, prepared: work() };
}

test.each([
  ['the sandbox itself', () => {}],
  ['Home', ({ screens }) => screens.showHome('course')],
  ['Check your lab', ({ screens }) => screens.showCheck()],
  ['its presentation', ({ layout }) => layout.setState({ view: 'stage' })],
  [
    'a whole lesson',
    async ({ screens, scenarios, lessonPlayer }) => {
      screens.showHome('course');
      await scenarios.openInView(FIRST_LESSON_ID, 'stage');
      lessonPlayer.goToSlide(10);
      lessonPlayer.goToSlide(Number.POSITIVE_INFINITY);
    },
  ],
  [
    'a lesson that was opened in the sandbox',
    async ({ scenarios, layout }) => {
      await scenarios.openInView(FIRST_LESSON_ID, 'stage');
      layout.setState({ view: 'sandbox' });
    },
  ],
])('the Sandbox tab returns to the whole run from %s', async (_, leave) => {
  const { session, work, prepared } = await prepareRun();
  expect(prepared.branches).toHaveLength(2);
  await leave(session);
  await session.screens.showSandbox();
  expect(work()).toEqual(prepared);
  expect(session.order.getState()).toBeNull();
});

test('Undo brings back replaced runs, latest first, and then undoes their actions', async () => {
  const { session, state, work, prepared } = await prepareRun();
  await session.scenarios.switchProtocol('multi');
  await session.scenarios.openById('opening');
  session.actions.undo();
  expect(state().snapshot.protocol).toBe('multi');
  session.actions.undo();
  expect(work()).toEqual(prepared);
  expect(state().hasReplacedRun).toBe(false);
  session.actions.undo();
  expect(state().undoable).toBe(1);
});

test('Back from Home keeps the branches', async () => {
  const { session, history, work, prepared } = await prepareRun();
  session.screens.showHome('top');
  expect(history.hash()).toBe('#view=home');
  history.go(-1);
  await expect.poll(work).toEqual(prepared);
});

test('the run outlives a lesson and a new visit', async () => {
  const { tabState, saving } = createStorage();
  const { session, prepared } = await prepareRun({ tabState, saving });
  session.sharing.saveNow();
  await session.scenarios.openInView(FIRST_LESSON_ID, 'stage');
  session.sharing.saveNow();
  const next = await tabAt('', { tabState, saving });
  expect([next.view(), next.session.layout.getState().canUndo]).toEqual(['stage', false]);
  await next.session.screens.showSandbox();
  expect(next.state().snapshot.world).toEqual(prepared.world);
});

test('a first visit opens Home and saves nothing', async () => {
  const { saved, tabState } = createStorage();
  const { view } = await tabAt('', { tabState: { ...tabState, onIdle: (save) => save() } });
  expect([view(), saved.writes]).toEqual(['home', 0]);
});

test('from Home, the Sandbox tab continues the saved run', async () => {
  const { saved, tabState, saving } = createStorage();
  const { session, prepared } = await prepareRun({ tabState, saving });
  session.sharing.saveNow();
  const text = saved.session;
  const next = await tabAt('#view=home', { tabState, saving });
  expect([next.view(), saved.session]).toEqual(['home', text]);
  await next.session.screens.showSandbox();
  expect(next.state().snapshot.world).toEqual(prepared.world);
});

describe('Home’s run', () => {
  async function continueHomeRun({ screens }) {
    const home = (await tabAt('#view=sandbox')).session;
    home.actions.perform({ type: 'crash', node: 1 }, '');
    await screens.continueInSandbox(createSandboxScenario(), home.record.getCurrentRun().path);
  }

  test('does not replace the user’s run', async () => {
    const { session, work, prepared } = await prepareRun();
    session.screens.showHome('top');
    await continueHomeRun(session);
    expect(work()).toEqual(prepared);
  });

  test('does not replace the run of an earlier visit', async () => {
    const { tabState, saving } = createStorage();
    const { session, prepared } = await prepareRun({ tabState, saving });
    session.sharing.saveNow();
    await session.scenarios.openInView(FIRST_LESSON_ID, 'stage');
    session.sharing.saveNow();
    const next = await tabAt('#view=home', { tabState, saving });
    await continueHomeRun(next.session);
    expect([next.view(), next.state().snapshot.world]).toEqual(['sandbox', prepared.world]);
  });

  test.each(['#view=home', '#view=sandbox'])(
    'goes along if nothing was done at %s',
    async (hash) => {
      const { session, state, view } = await tabAt(hash);
      session.screens.showHome('top');
      await continueHomeRun(session);
      expect(state().snapshot.world.nodes[0].status).toBe('crashed');
      expect([view(), state().hasReplacedRun]).toEqual(['sandbox', false]);
    },
  );
});

describe('a reload finds the run saved at the current address', () => {
  /** Like the browser's storage, it notes the address. `rest` runs the pending save. */
  async function prepareSavedRun(hash = '#view=sandbox') {
    const history = fakeHistory(hash);
    const saved = { text: null, address: null, rest: () => {} };
    const tabState = {
      load: (isAsked) => (isAsked && saved.address !== history.hash() ? null : saved.text),
      save: (text) => Object.assign(saved, { text, address: history.hash() }),
      onIdle: (rest) => Object.assign(saved, { rest }),
    };
    const saving = fakeSaving();
    const open = () =>
      openTestPage('', { history, tabState, saving, link: parseUrlOptions(history.hash()) });
    const tab = await open();
    tab.session.actions.perform({ type: 'crash', node: 2 }, '');
    async function expectRestored() {
      const getSaved = () => {
        const { run, branches } = saving.storage.getOwn(JSON.parse(saved.text).id);
        const { path } = decodeRunLink(run, selectionTargetSchema).link;
        return [saved.address, decodeBranches(branches, undefined, path).tree.current];
      };
      const branch = tab.state().branches.find(({ isCurrent }) => isCurrent).id;
      await expect.poll(getSaved).toEqual([history.hash(), branch]);
      expect((await open()).state().snapshot.world).toEqual(tab.state().snapshot.world);
    }
    return { ...tab, history, saved, expectRestored };
  }

  test('after Back from a lesson to Home, and the Sandbox tab', async () => {
    const { session, history, state, expectRestored } = await prepareSavedRun();
    session.screens.showHome('course');
    await session.scenarios.openInView(FIRST_LESSON_ID, 'stage');
    history.go(-1);
    await expect.poll(() => state().scenarioId).toBeNull();
    session.sharing.saveNow();
    await session.screens.showSandbox();
    await expectRestored();
  });

  test('after Back from Home, where it was saved', async () => {
    const { session, history, expectRestored } = await prepareSavedRun();
    session.screens.showHome('top');
    session.sharing.saveNow();
    history.go(-1);
    await expectRestored();
  });

  test('right after a shared run was changed', async () => {
    const { text } = await (await tabAt('#view=sandbox')).session.sharing.share();
    const { expectRestored } = await prepareSavedRun(`#view=sandbox&run=${text}`);
    await expectRestored();
  });

  test('after a switch to another branch at the same event', async () => {
    const { session, state, saved, expectRestored } = await prepareSavedRun();
    session.playback.stepBack();
    session.actions.perform({ type: 'crash', node: 3 }, '');
    session.sharing.saveNow();
    saved.rest = () => {};
    session.branches.show(state().branches[0].id);
    saved.rest();
    await expectRestored();
  });
});
