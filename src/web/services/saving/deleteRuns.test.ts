// @vitest-environment happy-dom

import { beforeEach, describe, expect, test } from 'vitest';
import {
  deliverEvents,
  openOtherTab,
  openTab,
  reload,
  reloadSlowly,
} from '#testing/web/startup/tab.testkit';
import { perform } from '#testing/web/startup/uses.testkit';

import { updatePlaylist } from '../course/playlistEditing.ts';

beforeEach(() => localStorage.clear());

const listDrafts = ({ saving }) => saving.storage.listDrafts();
const listTitles = ({ session }) => session.sharing.listRuns().map(({ title }) => title);
const findKeysWith = (text) =>
  Object.keys(localStorage).filter((key) => localStorage.getItem(key).includes(text));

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
  const undo = second.session.sharing.deleteRuns(first.session.sharing.listRuns());
  first.focus();
  await perform(first, 'put', 2);
  second.focus();
  undo();
  expect(listTitles(second)).toEqual([
    'One Paxos per instance, 3 servers: a=v1, a=v2',
    'One Paxos per instance, 3 servers: a=v1',
  ]);
});

test('Delete on a row that has since become a draft deletes nothing', async () => {
  const first = await openTab('#view=sandbox');
  await perform(first, 'put');
  const second = await openOtherTab('#view=home');
  const rows = second.session.sharing.listRuns();
  first.focus();
  await perform(first, 'caption');
  await first.rest();
  second.focus();
  expect(second.session.sharing.deleteRuns(rows)).toBeNull();
  expect(second.session.drafts.store.getState().all).toHaveLength(1);
});

async function presentPlaylist() {
  const tab = await openTab('#view=stage&scenario=course/06-holes&slide=3');
  updatePlaylist(tab.session, { title: 'Week 5', slides: tab.session.order.getState().slides });
  await tab.rest();
  return { tab, id: listDrafts(tab)[0].id };
}

test('a playlist that another tab has deleted stays in its own tab only, until it is edited there', async () => {
  let { tab, id } = await presentPlaylist();
  const other = await openOtherTab('#view=home');
  other.session.sharing.deleteRuns(listDrafts(other));
  await deliverEvents(tab);
  tab.session.lessonPlayer.goToSlide(4);
  tab = await reload(await reload(tab));
  expect([findKeysWith('Week 5'), findKeysWith(`"${id}"`)]).toEqual([[], []]);
  expect(tab.session.sharing.saving.getState().conflict).toBe('deleted');
  expect(tab.session.order.getState()).toMatchObject({ title: 'Week 5', at: 4 });
  updatePlaylist(tab.session, { title: 'Week 6', slides: tab.session.order.getState().slides });
  expect(listDrafts(tab)).toMatchObject([{ title: 'Week 6' }]);
});

test('a reload keeps this tab’s playlist when another tab has edited it', async () => {
  const { tab, id } = await presentPlaylist();
  const other = await openOtherTab(`#draft=${id}`);
  updatePlaylist(other.session, { title: 'Week 6', slides: other.session.order.getState().slides });
  const { session } = await reload(tab);
  expect([session.order.getState().title, session.sharing.saving.getState().conflict]).toEqual([
    'Week 5',
    'changed',
  ]);
});

test('Back does not bring back a deleted playlist', async () => {
  const { tab } = await presentPlaylist();
  await tab.session.scenarios.openSandbox();
  tab.session.sharing.deleteRuns(listDrafts(tab));
  await tab.navigate(() => tab.history.go(-1));
  expect([tab.session.order.getState(), tab.state().toast?.text]).toEqual([
    null,
    expect.stringContaining('no longer'),
  ]);
});
