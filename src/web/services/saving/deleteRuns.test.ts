// @vitest-environment happy-dom

import { beforeEach, describe, expect, test } from 'vitest';
import {
  fillStorage,
  openOtherTab,
  openTab,
  reload,
  reloadSlowly,
} from '#testing/web/startup/tab.testkit';
import { perform } from '#testing/web/startup/uses.testkit';
import { recordMilestone } from '../course/courseProgress';
import { updatePlaylist } from '../course/playlistEditing';

beforeEach(() => localStorage.clear());

const listDrafts = ({ saving }) => saving.storage.listDrafts();
const listTitles = ({ session }) => session.sharing.listRuns().map(({ title }) => title);
const findKeysWith = (text) =>
  [localStorage, sessionStorage].flatMap((storage) =>
    Object.keys(storage).filter((key) => storage.getItem(key).includes(text)),
  );

describe('Start a new session keeps', () => {
  test.each([
    ['the draft that another tab has made of the run', 'caption', listDrafts],
    ['the version that another tab has gone on with', 'put', listTitles],
  ])('%s', async (_, use, list) => {
    const first = await openTab('#view=sandbox');
    await perform(first, 'put');
    const second = await openOtherTab('');
    await perform(second, use);
    await second.rest();
    first.focus();
    first.session.sharing.startNewSession();
    expect([first.state().undoable, list(first).length]).toEqual([0, 1]);
  });

  test('a draft whose replay was stopped', async () => {
    let tab = await openTab('#view=sandbox');
    for (const name of ['put', 'end', 'caption']) await perform(tab, name);
    tab = await reloadSlowly(tab);
    tab.session.playback.cancel();
    await tab.finishReplay();
    tab.session.sharing.startNewSession();
    expect(listDrafts(tab)).toHaveLength(1);
  });
});

test('Undo of a deletion does not overwrite what another tab has done meanwhile', async () => {
  const first = await openTab('#view=sandbox');
  await perform(first, 'put', 1);
  const second = await openOtherTab('#view=home');
  const undo = second.session.sharing.deleteRuns([first.session.sharing.listRuns()[0].id]);
  first.focus();
  await perform(first, 'put', 2);
  second.focus();
  undo();
  expect(listTitles(second)).toEqual([
    'One Paxos per instance, 3 servers: a=v1, a=v2',
    'One Paxos per instance, 3 servers: a=v1',
  ]);
});

test('after Erase everything, what the device had refused does not hold up the reload', async () => {
  const tab = await openTab('#view=sandbox');
  fillStorage();
  await perform(tab, 'put');
  recordMilestone('started', 'course/06-holes');
  expect(tab.saving.asksOnClosing()).toBe(true);
  tab.session.sharing.eraseEverything();
  expect(tab.saving.asksOnClosing()).toBe(false);
});

async function presentPlaylist() {
  const tab = await openTab('#view=stage&scenario=course/06-holes&slide=3');
  updatePlaylist(tab.session, { title: 'Week 5', slides: tab.session.order.getState().slides });
  await tab.rest();
  return { tab, id: listDrafts(tab)[0].id };
}

test.each([
  ['deleted', (id) => id],
  ['cleared with the storage', () => null],
])('a playlist that was %s leaves the tab that presents it', async (_, getNotified) => {
  const { tab, id } = await presentPlaylist();
  localStorage.clear();
  tab.saving.notify(getNotified(id));
  expect([findKeysWith('Week 5'), findKeysWith(`"${id}"`)]).toEqual([[], []]);
  tab.session.lessonPlayer.goToSlide(4);
  await tab.rest();
  expect(findKeysWith('Week 5')).toEqual([]);
  expect((await reload(tab)).session.order.getState()?.title).not.toBe('Week 5');
});

test('Back does not bring back a deleted playlist', async () => {
  const { tab, id } = await presentPlaylist();
  await tab.session.scenarios.openSandbox();
  tab.session.sharing.deleteRuns([id]);
  await tab.navigate(() => tab.history.go(-1));
  expect([tab.session.order.getState(), tab.state().toast?.text]).toEqual([
    null,
    expect.stringContaining('no longer'),
  ]);
});
